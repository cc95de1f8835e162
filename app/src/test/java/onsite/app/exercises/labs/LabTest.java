package onsite.app.exercises.labs;

import static onsite.app.ApiClient.assertProblem;
import static onsite.app.ApiClient.json;
import static onsite.app.Ran.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionHistory;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Terminal;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.labs.LabResult;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Somebody takes the like counter, in the browser and in a terminal.
@Tag("slow")
@Timeout(300)
class LabTest {
    private static final String PAGE = "/lab/like-counter";
    private static final String FIRST = "lab:like-counter-stage-1";
    private static final Path LAB = TestContent.FEW.resolve("labs/like-counter");
    private static final String BROKEN = "stage-1/broken/sends-once.py";
    private static final String SOLUTION = "stage-1/solution/like_counter.py";

    @TempDir
    private Path home;

    @TempDir
    private Path folder;

    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static String body(String stage, String file) throws IOException {
        return ApiClient.body(stage, "python", Files.readString(LAB.resolve(file)));
    }

    /// @return the id
    private String submit(String stage, String file, String verdict) throws Exception {
        JsonNode judged = json(api.post("/api/v1/submissions", body(stage, file)));
        assertThat(judged.get("verdict").asText())
                .as("%s", judged.get("failure"))
                .isEqualTo(verdict);
        return judged.get("id").asText();
    }

    /// Waits for the verdict.
    private String page(String id) throws Exception {
        api.get("/api/v1/submissions/" + id + "/events");
        return api.get(PAGE + "/submissions/" + id).body();
    }

    private static Ran run(Path data, String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }

    @Test
    void aNewcomerFindsTheLabAndLearnsAboutABug() throws Exception {
        itIsListedFoundAndShownInEachLanguage();
        hintsComeOneAtATime();
        aBugIsToldAsAStoryThatReplays();
    }

    private void itIsListedFoundAndShownInEachLanguage() throws Exception {
        assertThat(api.get("/practice").body()).contains("Distributed systems", "/practice/lab");
        assertThat(api.get("/practice/lab").body())
                .containsSubsequence("Start here", "Unique IDs", PAGE, "Like counter");
        assertThat(api.get("/search?q=crdt").body()).contains(PAGE);
        assertThat(api.get(PAGE + "?stage=2&language=go").body())
                .contains("Count the likes", "like_counter.go", "world.Disk.Sync()", "Show the solution")
                .doesNotContain("Close, but broken");
        assertThat(api.get(PAGE + "?language=python").body()).contains("world.disk.sync()");
        assertThat(api.get("/lab/nonsense").statusCode()).isEqualTo(404);
        assertThat(run(home, "lab", "list").out()).contains("Distributed systems", "like-counter", "3 stages");
        assertThat(run(home, "content", "check", "--pages", "lab:like-counter").out())
                .contains("1 passed, 0 failed");
    }

    private void hintsComeOneAtATime() throws Exception {
        assertThat(api.form(PAGE + "/hints/1?stage=1", Map.of()).statusCode()).isEqualTo(404);
        assertThat(api.form(PAGE + "/hints/0?stage=1", Map.of()).statusCode()).isEqualTo(303);
        assertThat(api.get(PAGE).body()).contains("1 of 3 shown", "Show hint 2");
    }

    private void aBugIsToldAsAStoryThatReplays() throws Exception {
        String failed = submit(FIRST, BROKEN, "WA");
        Document editor = Jsoup.parse(api.get(PAGE).body());
        assertThat(editor.text()).contains("Bug found");
        assertThat(editor.select("[data-replay]").eachAttr("data-replay")).contains(failed);
        String again = api.form(PAGE + "/submissions/" + failed + "/replay", Map.of())
                .headers()
                .firstValue("Location")
                .orElseThrow();

        String story = page(failed);
        assertThat(story).contains("Bug found", "Reproduced with", "lost", "State at the end");
        assertThat(Jsoup.parse(story).select(".pill.offending")).isNotEmpty();
        String replay = page(again.substring(again.lastIndexOf('/') + 1));
        assertThat(replay).contains("This story goes wrong");
        assertThat(Jsoup.parse(replay).select(".pill.offending")).isNotEmpty();
    }

    @Tag("long")
    @Test
    void aLabIsPassedStageByStage() throws Exception {
        String failed = submit(FIRST, BROKEN, "WA");
        neitherAReplayNorTheSamplesPassAStage(failed);
        theTerminalReplaysAnAttemptWithItsCodeOrAFix(failed);
        aPassedStageOpensItsSolutionAndCarriesTheCodeOn();
        theLastStageFinishesTheLab();
        aMockRoundAsksALabThatIsNew();
    }

    private void neitherAReplayNorTheSamplesPassAStage(String failed) throws Exception {
        String replays = "/api/v1/submissions/" + failed + "/replays";

        String replay =
                page(json(api.post(replays, body(FIRST, SOLUTION))).get("id").asText());
        assertThat(replay).contains("No bug in this story").doesNotContain("Start stage 2");
        assertThat(Jsoup.parse(replay).select(".v-ac")).isEmpty();
        assertThat(page(json(api.post("/api/v1/runs", body(FIRST, SOLUTION)))
                        .get("id")
                        .asText()))
                .contains("Samples pass")
                .doesNotContain("Start stage 2");
        assertThat(api.get(PAGE + "?stage=2").body())
                .contains("Count the likes")
                .doesNotContain("Close, but broken");
        assertProblem(api.post(replays, body("lab:like-counter", SOLUTION)), 422, "Like counter, stage 1");
    }

    private void theTerminalReplaysAnAttemptWithItsCodeOrAFix(String failed) throws Exception {
        Ran same = run(home, "lab", "replay", failed);
        Ran fixed = run(home, "lab", "replay", failed, LAB.resolve(SOLUTION).toString());

        assertThat(same.out()).startsWith("✗ This story goes wrong").contains("sends like to", " ms ✗ ");
        assertThat(same.out().lines()).allMatch(line -> line.length() <= Terminal.WIDTH);
        assertThat(same.exit()).isEqualTo(1);
        assertThat(fixed.out()).startsWith("✓ No bug in this story").doesNotContain("Up next");
        assertThat(fixed.exit()).isZero();
        assertRefused(run(home, "lab", "replay", "48"), "There's no submission or file");
        assertRefused(run(home, "lab", "record", "nonsense"), "There's no lab called");
    }

    private void aPassedStageOpensItsSolutionAndCarriesTheCodeOn() throws Exception {
        assertThat(api.form(PAGE + "/hints/0?stage=1", Map.of()).statusCode()).isEqualTo(303);
        String passed = submit(FIRST, SOLUTION, "AC");

        assertThat(page(passed)).contains("Onsite found no bug in", "Start stage 2", "Messages per request", "Ours");
        assertThat(api.get(PAGE + "?stage=1").body())
                .contains("Close, but broken", "Show them now")
                .doesNotContain("The same partition, twice");
        assertThat(api.get(PAGE).body())
                .contains(
                        "\"id\":\"lab:like-counter-stage-2\"",
                        "\"language\":\"python\"",
                        "def gossip(self)",
                        "Show hint 1")
                .doesNotContain("Close, but broken");
        assertThat(api.get("/practice/lab").body()).doesNotContain("Done once");
        assertProblem(api.post("/api/v1/submissions/" + passed + "/replays", body(FIRST, SOLUTION)), 409, "no story");
    }

    private void theLastStageFinishesTheLab() throws Exception {
        submit("lab:like-counter-stage-2", "stage-2/solution/like_counter.py", "AC");
        String last = submit("lab:like-counter", "stage-3/solution/like_counter.py", "AC");

        String result = page(last);
        assertThat(result).contains("Accepted", "again").doesNotContain("Start stage");
        Element next = Jsoup.parse(result).expectFirst("section.next");
        assertThat(next.text()).containsSubsequence("Up next", "Unique IDs");
        assertThat(next.select("a").eachAttr("href")).contains("/lab/unique-ids");
        assertThat(api.get(PAGE).body())
                .contains("Solved", "The same partition, twice", "What a strong candidate says")
                .doesNotContain("stage-1/solution/");
        assertThat(api.get("/practice/lab").body()).contains("Done once");
        assertThat(api.get("/submissions").body()).contains("Like counter, stage 2");
    }

    private void aMockRoundAsksALabThatIsNew() throws Exception {
        String round = api.form("/mocks/single", Map.of("type", "lab"))
                .headers()
                .firstValue("Location")
                .orElseThrow();

        assertThat(api.get(round).body()).contains("Unique IDs", "/lab/unique-ids");
    }

    @Tag("long")
    @Test
    void aLargeReplayIsExportedWholeAndLeftOutOfLists() throws Exception {
        var id = new SubmissionId(submit(FIRST, "stage-1/broken/passes-everything-on.py", "WA"));
        String replay =
                json(api.get("/api/v1/submissions/" + id)).at("/cases/0/actual").asText();
        String export = folder.resolve("export.json").toString();
        Path other = Files.createDirectory(folder.resolve("other"));

        assertThat(run(home, "export", export).exit()).isZero();
        assertThat(run(other, "import", export).exit()).isZero();

        assertThat(replay.length()).isGreaterThan(300_000);
        assertThat(page(id.text())).contains("routine steps", "?unfold=").hasSizeLessThan(100_000);
        try (Store store = Store.open(other.resolve("onsite.db"))) {
            SubmissionHistory history = store.journal().history();
            Judgement whole =
                    history.find(id).flatMap(StoredSubmission::judgement).orElseThrow();
            Judgement listed = history.newest(Optional.empty(), Optional.empty(), 1)
                    .getFirst()
                    .judgement()
                    .orElseThrow();
            LabResult.Failed failed = whole.evidence(LabResult.Failed.class).orElseThrow();
            assertThat(failed.shown().replay().json()).isEqualTo(replay);
            assertThat(listed.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
            assertThat(listed.cases()).isEmpty();
            assertThat(listed.evidence()).isEmpty();
        }
    }

    @Tag("long")
    @Test
    void aFileIsStartedAndJudgedStageByStage() throws Exception {
        Path directory = folder.resolve("like-counter");
        Path file = directory.resolve("like_counter.py");
        Path printed = folder.resolve("attempt.json");

        assertThat(run(home, "start", "lab:like-counter", "--lang", "python", "--dir", directory.toString())
                        .out())
                .contains("./onsite judge --stage 1 " + file, "stage-1/statement.md");
        assertThat(run(home, "judge", file.toString()).out())
                .startsWith("✗ Bug found   Like counter, stage 1 of 3")
                .contains("gives up");

        Files.writeString(file, Files.readString(LAB.resolve(SOLUTION)));
        Ran second = run(home, "judge", "--json", "--stage", "2", file.toString());
        Files.writeString(printed, second.out());

        assertThat(run(home, "judge", file.toString()).out())
                .startsWith("✓ Accepted")
                .contains("Up next, with --stage 2", "Ours");
        assertThat(second.exit()).isEqualTo(1);
        assertThat(new ObjectMapper().readTree(second.out()).get("problem").asText())
                .isEqualTo("lab:like-counter-stage-2");
        assertThat(run(home, "lab", "replay", printed.toString(), file.toString())
                        .out())
                .contains("stage 2 of 3", "crash");
        String id = run(home, "judge", "--stage", "2", file.toString())
                .out()
                .replaceFirst("(?s).* lab replay (\\w+) FILE.*", "$1");
        assertThat(run(home, "lab", "replay", id, file.toString()).out()).contains("This story goes wrong", "crash");
        assertRefused(
                run(home, "judge", "--stage", "4", file.toString()),
                "Like counter has 3 stages, so there's no stage 4.");
        assertRefused(
                run(home, "watch", "--problem", "two-sum", "--stage", "1", file.toString()),
                "--stage is for exercises with stages.");
        assertRefused(run(home, "start", "lab:nonsense", "--lang", "go"), "no starter code for lab:nonsense");
    }
}
