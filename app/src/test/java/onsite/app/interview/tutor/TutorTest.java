package onsite.app.interview.tutor;

import static onsite.app.interview.tutor.TutorFixture.BUGGY;
import static onsite.app.interview.tutor.TutorFixture.FAILING;
import static onsite.app.interview.tutor.TutorFixture.FIX;
import static onsite.app.interview.tutor.TutorFixture.TWO_SUM;
import static onsite.app.interview.tutor.TutorFixture.blaming;
import static onsite.app.interview.tutor.TutorFixture.edit;
import static onsite.app.interview.tutor.TutorFixture.nudge;
import static onsite.app.interview.tutor.TutorFixture.realFix;
import static onsite.app.interview.tutor.TutorFixture.saying;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.app.ApiClient;
import onsite.app.TestContent;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A candidate asks the tutor, through the model in Setup or by copy and paste.
@Tag("slow")
final class TutorTest {
    @TempDir
    private Path home;

    private TutorFixture tutor;

    @BeforeEach
    void start() throws Exception {
        tutor = new TutorFixture(home);
        tutor.type("two-sum", BUGGY);
    }

    @AfterEach
    void stop() {
        tutor.close();
    }

    @Test
    void afterARetryAnHonestReplyIsShownAsCheckedAndItsRepairAppearsNowhere() throws Exception {
        tutor.script(blaming(5, realFix()), blaming(7, realFix()).put("input", FAILING));
        Element panel = tutor.ask("two-sum");
        assertThat(panel.select(".checked").text())
                .containsSubsequence("Checked by running your code", "your code gives [0,30]", "One change at line 7");
        assertThat(panel.select(".checked + .by-model").text())
                .isEqualTo("Tutor (AI: tiny), not checked What does the caller get back?");
        assertThat(panel.select(".reply .hint-line").text()).isEqualTo("This counts as a hint.");
        assertThat(panel.html()).doesNotContain(FIX, "line 5", "dropped");
        assertThat(tutor.chat.requests()).hasSize(2);
        assertThat(tutor.chat.requests().getFirst().text())
                .contains("\"repair\"", "\"approach\"", "7|", "your code gives", "before line 7");
        assertThat(tutor.chat.requests().getLast().text()).contains("blamed a line without repairing it");
        assertThat(tutor.hints()).hasSize(1);
        assertThat(tutor.api.get("/problems/two-sum").body())
                .contains("Show hint 1")
                .doesNotContain(FIX);

        String export = tutor.api.get("/export.json").body();
        assertThat(export).doesNotContain(FIX);
        try (Store other = Store.open(home.resolve("other.db"))) {
            new ExportArchive(other, other.journal(), ImportedRoundValidator::check)
                    .read(new ByteArrayInputStream(export.getBytes(StandardCharsets.UTF_8)), "The export");
            HintLog imported = new HintLog(other.journal());
            assertThat(imported.conversation(TWO_SUM))
                    .extracting(JournalEntry::body)
                    .isEqualTo(tutor.conversation());
            assertThat(imported.of(TWO_SUM.slug()).hints()).isEqualTo(tutor.hints());
        }
    }

    @Test
    void theFirstReplyCannotQuoteItsRepair() throws Exception {
        tutor.script(blaming(7, realFix()).put("say", "Write `" + FIX + "`."));
        assertThat(tutor.ask("two-sum").html()).contains("wrote code instead").doesNotContain(FIX);
    }

    @Test
    void oneOfSeveralBugsCanBeProved() throws Exception {
        tutor.type("two-sum", BUGGY.replace("target - n", "target + n").replace("= i", "= n"));
        tutor.script(blaming(5, edit(5, 3, "need = target - n"), realFix(), edit(8, 3, "seen[n] = i")));
        assertThat(tutor.ask("two-sum").text()).containsSubsequence("Checked by", "line 5", "2 more lines");
    }

    @Test
    void aChatGetsNoSecretsAndOnlyItsInputIsChecked() throws Exception {
        assertThat(tutor.ask("two-sum").html())
                .contains("Copy the request", "7|", "your code gives")
                .doesNotContainIgnoringCase("repair", "hash map", "O(n) time");
        assertThat(tutor.paste("two-sum", nudge().put("input", "nums = [5, 1], target = 6"))
                        .text())
                .contains("gets right", "Copy the correction");
        assertThat(tutor.api
                        .form("/tutor/two-sum", Map.of("text", "Why?", "turn", "Sure!"))
                        .statusCode())
                .isEqualTo(422);
        assertThat(tutor.hints()).isEmpty();

        assertThat(tutor.paste("two-sum", blaming(5, realFix()).put("input", FAILING))
                        .html())
                .containsSubsequence("[0,30]", "not checked", "See line 5")
                .doesNotContain(FIX);
        assertThat(tutor.conversation().getLast().checked()).hasSize(1);
        assertThat(tutor.hints()).hasSize(1);
    }

    private Rating solve() throws Exception {
        tutor.type("two-sum", ApiClient.SOLUTION);
        tutor.api.post("/api/v1/submissions", ApiClient.body("two-sum", "python", ApiClient.SOLUTION));
        tutor.context
                .practice(tutor.context.loadContent(), tutor.server.store().journal())
                .now();
        var done = new ArrayList<PracticeEntry>();
        new PracticeEntryLog(tutor.server.store().journal())
                .after(0, added -> added.done().ifPresent(done::add));
        return done.stream()
                .filter(entry -> entry.exercise().equals(TWO_SUM))
                .flatMap(entry -> entry.rating().stream())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void helpLowersTheRating() throws Exception {
        tutor.paste("two-sum", nudge());
        tutor.paste("two-sum", nudge());
        assertThat(solve()).isLessThan(Rating.GOOD);
    }

    @Test
    void clarificationsLessonsAndTheReviewAreFree() throws Exception {
        ObjectNode clarification = saying("", 0);
        clarification.putArray("facts").add("1");
        assertThat(tutor.paste("two-sum", clarification).text()).contains("no particular order");
        tutor.paste("two-sum", saying("`enumerate(nums)` yields pairs, and `nums[0]` is the first element.", 0));
        assertThat(tutor.paste("lesson:retries", saying("Add jitter.", 2)).text())
                .contains("Add jitter.")
                .doesNotContain("counts as a hint");
        assertThat(solve()).isGreaterThanOrEqualTo(Rating.GOOD);

        tutor.script(saying("Name it for what it holds:\n```python\nindex_of = {}\n```", 2)
                .put("line", 3));
        assertThat(tutor.ask("two-sum").text())
                .containsSubsequence("Your code passed when you asked.", "index_of", "See line 3");
        assertThat(tutor.chat.requests().getFirst().text()).doesNotContain("\"repair\"");
        assertThat(tutor.hints()).isEmpty();
    }

    @Test
    void itIsOffDuringAMockRound() throws Exception {
        tutor.script(nudge());
        String round = tutor.post("/interview/two-sum", Map.of());
        for (String page : List.of(round, "/problems/two-sum")) {
            assertThat(Jsoup.parse(tutor.api.get(page).body()).select("#tutor-panel, [name=mistake]"))
                    .as(page)
                    .isEmpty();
        }
        assertThat(tutor.api.get("/tutor/two-sum").statusCode()).isEqualTo(409);
        for (String route : List.of("/tutor/two-sum", "/api/v1/tutor/two-sum")) {
            assertThat(tutor.api.form(route, Map.of("text", "Help?")).statusCode())
                    .isEqualTo(409);
        }
        assertThat(tutor.chat.requests()).isEmpty();
        tutor.post(round + "/end", Map.of());
        assertThat(tutor.api.get("/tutor/two-sum").statusCode()).isEqualTo(200);
    }

    @Test
    void aRepairNamesOneOfSeveralFiles() throws Exception {
        Path solution = TestContent.FEW.resolve("objects/parking-lot/python/stage-1/solution");
        String spots = Files.readString(solution.resolve("spots.py"));
        String right = "if size >= needed and self._free[size]:";
        int line = spots.lines().map(String::strip).toList().indexOf(right) + 1;
        var files = new TreeMap<String, String>();
        files.put("parking_lot.py", Files.readString(solution.resolve("parking_lot.py")));
        files.put("spots.py", spots.replace(">= needed", "> needed"));
        tutor.type("object:parking-lot-stage-1", InitialEditorCode.join(files));

        tutor.script(
                blaming(line, edit(line, 3, right).put("file", "spots.py")).put("file", "parking_lot.py"),
                blaming(line, edit(line, 3, right)).put("file", "spots.py"));
        assertThat(tutor.ask("object:parking-lot").html())
                .contains("One change at line " + line + " of spots.py")
                .doesNotContain("&gt;= needed");
        assertThat(tutor.chat.requests()).hasSize(2);
    }

    @Tag("long")
    @Test
    void everyKindOfExerciseOffersItAndYieldsARequest() throws Exception {
        LoadedContent content = tutor.context.loadContent();
        List<ExerciseInfo> samples = tutor.context.features().stream()
                .map(feature ->
                        feature.exercisesOfType(content, tutor.server.store().journal()))
                .flatMap(type -> type.exercises().get().stream().limit(1))
                .toList();
        assertThat(samples).extracting(each -> each.id().kind()).contains("card", "lab", "design", "sql");
        assertThat(tutor.api.get("/lesson/retries").body()).contains("/tutor/lesson:retries");
        assertThat(tutor.panel("lesson:retries", Map.of("text", "Why?", "page", "What I see"))
                        .text())
                .contains("What I see");
        assertThat(samples).allSatisfy(exercise -> {
            ExerciseId id = exercise.id();
            String address =
                    id.is(ExerciseId.CARD) ? "/review?show=answer&card=" + id.slug() : ExerciseRegistry.address(id);
            String request = tutor.api
                    .form("/api/v1/tutor/" + id.shortText(), Map.of("text", "Where do I start?"))
                    .body();

            assertThat(Jsoup.parse(tutor.api.get(address).body())
                            .select("[data-address^=/tutor/]")
                            .eachAttr("data-address"))
                    .as(address)
                    .containsExactly("/tutor/" + id.shortText());
            assertThat(request)
                    .contains(exercise.name(), "Where do I start?")
                    .doesNotContain("\"repair\"", "\"approach\"");
        });
    }
}
