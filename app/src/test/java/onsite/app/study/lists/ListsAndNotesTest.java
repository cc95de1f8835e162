package onsite.app.study.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Ran;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.Notebook;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import org.jsoup.Jsoup;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Companies' lists, and the candidate's own lists, stars and notes.
@Tag("slow")
class ListsAndNotesTest {
    private static final MovedClock CLOCK = new MovedClock();

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        var context = TestContext.of(home, TestContent.ALL, System.out, CLOCK);
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /// @return where it leads
    private static String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private static String page(String path) throws Exception {
        return RecordedVersion.readable(api.get(path).body());
    }

    private static Elements select(String path, String selector) throws Exception {
        return Jsoup.parse(api.get(path).body()).select(selector);
    }

    private static void aimAt(String company) throws Exception {
        String date = LocalDate.ofInstant(CLOCK.instant(), ZoneOffset.UTC)
                .plusWeeks(4)
                .toString();
        post("/plan", Map.of("company", company, "level", "mid", "date", date, "hours", "2"));
    }

    @Test
    void aCompanysFilterIsRankedAndNamesItsSource() throws Exception {
        assertThat(page("/problems?company=meta"))
                .containsSubsequence(
                        "as of Jul 2026",
                        "Most reported",
                        "Valid Word Abbreviation",
                        "Often reported",
                        "Also reported",
                        "Source:")
                .doesNotContain("Gas Station");
        assertThat(page("/problems?company=startups")).contains("Onsite has no reports");
    }

    @Test
    void thePlanFollowsAPastedListAndItsChanges() throws Exception {
        aimAt("meta");
        String list =
                post("/lists", Map.of("name", "<b>Mine</b>", "text", "134. Gas Station\n2622. Cache With Time Limit"));
        assertThat(page(list)).contains("0 of 2 solved", "Gas Station", "Cache With Time Limit");
        assertThat(api.get(list).body()).doesNotContain("<b>Mine");

        assertThat(page(post(list + "/follow", Map.of()))).contains("0 of 2 solved");
        assertThat(page("/today")).contains("Gas Station");
        post(list, Map.of("name", "Mine", "text", "134\n1349"));
        assertThat(api.get("/plan").body()).contains("0 of 2 solved", "/problems/exam-seating");

        assertThat(page(post(list + "/delete", Map.of()))).contains("You deleted Mine");
        assertThat(page("/plan")).doesNotContain("0 of 2 solved");
        post(list + "/restore", Map.of());
        assertThat(page("/plan")).contains("0 of 2 solved");
    }

    @Test
    void theNameOfABuiltInListLeadsToIt() throws Exception {
        HttpResponse<String> refused = api.form("/lists", Map.of("name", "grind 75", "text", "Two Sum"));

        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("Grind 75 is built in.");
    }

    @Test
    void aRefusedListKeepsWhatWasTyped() throws Exception {
        HttpResponse<String> refused = api.form("/lists", Map.of("name", "Groceries", "text", "milk and eggs"));
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("milk and eggs", "Groceries", "identify any of these");
    }

    @Test
    void oneClickAcceptsTheNearestTitle() throws Exception {
        String list = post("/lists", Map.of("name", "Short", "text", "Two Sum\nGas Statoin"));
        assertThat(page(list))
                .contains("1 line that Onsite couldn't identify", "Gas Station", "0 of 1 solved")
                .doesNotContain("doesn't have");
        assertThat(api.form(list + "/choose", Map.of("line", "9", "problem", "gas-station"))
                        .statusCode())
                .isEqualTo(422);

        assertThat(page(post(list + "/choose", Map.of("line", "2", "problem", "gas-station"))))
                .contains("0 of 2 solved")
                .doesNotContain("couldn't identify");
    }

    @Test
    void starredProblemsAreAList() throws Exception {
        post("/notes/problem/lru-cache/star", Map.of("starred", "yes"));
        assertThat(page("/problems?list=starred")).contains("LRU Cache").doesNotContain("Two Sum");
        post("/notes/problem/lru-cache/star", Map.of("starred", "no"));
        assertThat(page("/lists")).doesNotContain("LRU Cache");
    }

    @Test
    void aNoteIsMarkdownAndSearchableButHiddenInAMockRound() throws Exception {
        post("/notes/problem/two-sum", Map.of("markdown", "**Quokka** first <script>alert(1)</script>"));
        assertThat(select("/problems/two-sum", "#own-note strong").text()).isEqualTo("Quokka");
        assertThat(api.get("/problems/two-sum").body()).doesNotContain("<script>alert");
        List<String> places = List.of("/problems/two-sum", "/lists", "/search?q=quokka", "/notes/problem/two-sum");

        String round = post("/interview/two-sum", Map.of());
        assertThat(api.get(round).body()).doesNotContain("Quokka");
        for (String place : places) {
            assertThat(api.get(place).body()).as(place).doesNotContain("Quokka");
        }
        post(round + "/end", Map.of());
        for (String place : places) {
            assertThat(api.get(place).body()).as(place).contains("Quokka");
        }
    }

    @Test
    void everyKindOfExerciseShowsItsNote() throws Exception {
        for (ExercisesOfType type : Feature.exercises(
                        FeatureRegistry.ALL, TestContent.all(), server.store().journal())
                .types()) {
            for (ExerciseInfo exercise :
                    type.exercises().get().stream().limit(1).toList()) {
                post(Notebook.address(exercise.id()), Map.of("markdown", "Wombat"));
                String address = ExerciseRegistry.address(exercise.id())
                        + (exercise.id().is(ExerciseId.CARD) ? "&show=1&typed=x" : "");
                assertThat(select(address, "#own-note p").eachText())
                        .as(address)
                        .contains("Wombat");
            }
        }
    }

    @Test
    void anOutdatedTabDoesNotOverwriteANote() throws Exception {
        post("/notes/problem/subsets", Map.of("markdown", "first", "seen", ""));
        assertThat(api.form("/notes/problem/subsets", Map.of("markdown", "second", "seen", ""))
                        .statusCode())
                .isEqualTo(409);
    }

    @ParameterizedTest
    @CsvSource({
        "facebook, /problems?company=meta",
        "codesignal, /practice/levels",
        "instagram, /design/news-feed",
        "ticketmaster, /design/booking-system"
    })
    void searchKnowsFamiliarNames(String typed, String address) throws Exception {
        assertThat(select("/search?q=" + typed, "#results a").eachAttr("href"))
                .anyMatch(link -> link.startsWith(address));
    }

    @ParameterizedTest
    @CsvSource({"vim, him", "dark+mode, mark node", "Range+Sum+of+BST, range num"})
    void searchLeavesRealWordsAlone(String typed, String other) throws Exception {
        assertThat(page("/search?q=" + typed)).doesNotContain("“" + other);
    }

    @Test
    void listsStarsAndNotesAreExported(@TempDir Path other) throws Exception {
        post("/lists", Map.of("name", "To move", "text", "Two Sum"));
        post("/notes/kata/hit-counter", Map.of("markdown", "Numbat"));
        post("/notes/kata/hit-counter/star", Map.of());
        String file = other.resolve("export.json").toString();

        assertThat(onsite(home, "export", file).exit()).isZero();
        assertThat(onsite(other, "import", file, "--yes").exit()).isZero();
        try (Store store = Store.open(other.resolve("onsite.db"))) {
            for (JournalEntryKind<?> kind : List.of(PersonalList.KIND, ExerciseNote.KIND, ExerciseNote.STAR)) {
                assertThat(store.journal().entries(kind).current())
                        .isNotEmpty()
                        .isEqualTo(server.store().journal().entries(kind).current());
            }
        }
    }

    @Test
    void aRestoreBringsBackADeletedNote(@TempDir Path other) throws Exception {
        post("/notes/problem/candy", Map.of("markdown", "Bilby"));
        String file = other.resolve("backup.db").toString();
        assertThat(onsite(home, "backup", file).exit()).isZero();
        post("/notes/problem/candy", Map.of("markdown", ""));
        assertThat(page("/lists")).doesNotContain("Bilby");

        assertThat(onsite(home, "restore", file).exit()).isZero();

        assertThat(page("/lists")).contains("Bilby");
    }

    private static Ran onsite(Path data, String... words) {
        return Ran.of(Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, CLOCK, _ -> 0, words);
    }

    @Test
    void aDesignInterviewStartsAtTheTargetsLevel() throws Exception {
        aimAt("meta");

        assertThat(select("/design/news-feed", "form:has(button.primary) [name=level]")
                        .val())
                .isEqualTo("mid");
    }

    @Test
    void aNewListWithMarksGoesToItsPreviewAndIsNotSavedYet() throws Exception {
        String text = "Title,Progress\nGas Station,Done\nLRU Cache,Not started";
        var reply = Jsoup.parse(
                api.form("/lists", Map.of("name", "Half done", "text", text)).body());

        assertThat(reply.select("#list[data-name='Half done']").getFirst().wholeText())
                .isEqualTo(text);
        assertThat(page("/lists")).doesNotContain("Half done");
    }

    @Test
    void aListThatGetsMarksOffersToImportThem() throws Exception {
        String text = "Title,Progress\nGas Station,Done\nLRU Cache,Not started";
        String list = post("/lists", Map.of("name", "With marks", "text", "Gas Station"));
        post(list, Map.of("name", "With marks", "text", text));

        String preview = select(list, "#marks a").attr("href");
        assertThat(select(preview, "#list").getFirst().wholeText()).isEqualTo(text);
        post(list + "/delete", Map.of());
    }
}
