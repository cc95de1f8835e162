package onsite.app.exercises.squash;

import static onsite.app.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.codebase.squash.BugSquash;
import onsite.codebase.squash.SquashCatalog;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One candidate's way through a bug squash.
@Tag("slow")
final class SquashTest {
    private static final String PAGE = "/squash/bank-import";
    private static final String DRAFT = "/api/v1/drafts/squash:bank-import/python";
    private static final BugSquash SQUASH =
            SquashCatalog.read(TestContent.FEW).all().getFirst();
    private static final String OWN_TEST = """
            === March
            import
            T1;2025-03-01;-5.00;Ferry
            end
            list month=2025-03
            --- expected
            imported 1, skipped 0
            1 payments, total -5.00
              2025-03-01     -5.00 Ferry (other)
            """;

    @TempDir
    private static Path home;

    @TempDir
    private Path folder;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static SortedMap<String, String> fixed() {
        var files = new TreeMap<>(SQUASH.repairs().getFirst().program().files());
        files.put(BugSquash.TESTS, OWN_TEST);
        return files;
    }

    private static ObjectNode body(Map<String, String> files) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("problem", "squash:bank-import")
                .put("language", "python");
        files.forEach(body.putObject("files")::put);
        return body;
    }

    /// Returns the page of its result.
    private static String send(String route, ObjectNode body, String verdict) throws Exception {
        JsonNode judged = json(api.post("/api/v1/" + route, body.toString()));
        assertThat(judged.path("verdict").asText()).as("%s", judged).isEqualTo(verdict);
        return api.get(PAGE + "/submissions/" + judged.get("id").asText()).body();
    }

    private static void saveDraft(SortedMap<String, String> files) throws Exception {
        String draft = JsonNodeFactory.instance
                .objectNode()
                .put("source", InitialEditorCode.join(files))
                .toString();
        api.send(api.to(DRAFT)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(draft)));
    }

    private static Ran run(Path data, String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }

    private Path export(Path data) {
        Path file = folder.resolve(data.getFileName() + ".json");
        assertThat(run(data, "export", file.toString()).exit()).isZero();
        return file;
    }

    private static String startRound() throws Exception {
        return api.form("/mocks/single", Map.of("type", "squash"))
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    private static String debrief(String round) throws Exception {
        api.form(round + "/end", Map.of());
        return api.get(round).body();
    }

    @Test
    void itIsListedAndFound() throws Exception {
        assertThat(api.get("/practice/levels").body()).contains(PAGE);
        assertThat(api.get("/search?q=debugging").body()).contains(PAGE);
        assertThat(api.get("/squash/bank-imprt").body()).contains("did you mean bank-import");
    }

    @Test
    void runShowsOwnTestsAndInputs() throws Exception {
        var files = new TreeMap<>(SQUASH.starter());
        files.put(BugSquash.TESTS, OWN_TEST);

        assertThat(send("runs", body(files), "WA")).contains("March", "The output ends too early.");
        assertThat(send("runs", body(fixed()), "AC")).contains("Your tests pass");
        assertThat(send("runs", body(files).put("inputs", "list"), "AC"))
                .contains("0 payments, total 0.00")
                .doesNotContain("Accepted", "Your tests pass");
    }

    @Test
    void stripesRoundAsksIt() throws Exception {
        String loop = api.form("/mocks", Map.of("company", "stripe", "level", "senior", "seed", "1"))
                .headers()
                .firstValue("Location")
                .orElseThrow();

        assertThat(api.get(loop).statusCode()).isEqualTo(200);
        assertThat(Files.readString(export(home))).containsPattern("debugging[^}]*squash:bank-import");
    }

    @Test
    void theTerminalMakesAFolderAndJudgesIt() throws Exception {
        Path data = folder.resolve("data");
        Path program = folder.resolve("bank-import");
        String[] start = {"start", "squash:bank-import", "--dir", program.toString()};

        assertThat(run(data, start).out()).contains(program.resolve("REPORT.md").toString());
        assertThat(run(data, start).err()).contains("already exists");
        assertThat(run(data, "start", "squash:bank-import", "--lang", "go").err())
                .contains("is in Python");
        Files.writeString(program.resolve(BugSquash.TESTS), OWN_TEST);
        Ran broken = run(data, "judge", program.toString());
        assertThat(broken.exit()).isEqualTo(1);
        assertThat(broken.out()).contains("the case from the report", "✗ March", "-   2025-03-01");

        Files.writeString(program.resolve("filters.py"), fixed().getOrDefault("filters.py", ""));
        Ran repaired = run(data, "judge", program.resolve("filters.py").toString());
        assertThat(repaired.out()).contains("✓ Accepted", "✓ March");
    }

    @Test
    void aCandidateGoesFromTheReportToTheFix() throws Exception {
        itIsShownWithoutItsAnswer();
        aHiddenTestIsOnlyNamed();
        changesAreShownFromTheDraft();
        aMockRoundStartsOverAndIsDecidedByTheSubmission();
        hintsComeInOrderAndTheLastOneCostsTheRound();
        anExportHasTheDraftWithItsTests();
        itsChapterNamesItsLanguage();
    }

    private void itIsShownWithoutItsAnswer() throws Exception {
        assertThat(api.get(PAGE).body())
                .contains("214 payments", "Statements often overlap", "Show the solution")
                .doesNotContain("consumed only once", "the case from the report");
    }

    private void aHiddenTestIsOnlyNamed() throws Exception {
        assertThat(send("submissions", body(SQUASH.starter()), "WA"))
                .contains("A hidden test fails: “the case from the report”")
                .doesNotContain("Cafe Luna");
    }

    private void changesAreShownFromTheDraft() throws Exception {
        assertThat(api.get(PAGE).body()).contains("You haven't changed anything yet.");
        saveDraft(fixed());
        assertThat(api.get(PAGE).body()).contains("Lines removed and added in filters.py");
    }

    private void aMockRoundStartsOverAndIsDecidedByTheSubmission() throws Exception {
        String round = startRound();

        Document room = Jsoup.parse(api.get(round).body());
        assertThat(room.select("#editor")).isNotEmpty();
        assertThat(room.select("#talk-log")).isNotEmpty();
        assertThat(room.text()).contains("214 payments");
        assertThat(Jsoup.parse(api.get(PAGE).body()).select("[role=timer]")).isNotEmpty();
        assertThat(api.get(PAGE).body()).contains("You haven't changed anything yet.", "when your mock round is over");
        assertThat(api.get(DRAFT).statusCode()).isEqualTo(409);
        assertThat(send("submissions", body(fixed()), "AC")).contains("All 13 tests passed.");
        assertThat(debrief(round)).contains("Accepted in", "it counts as a yes").doesNotContain("gave it away");
        assertThat(api.get(DRAFT).body()).contains("return list(payments)");
        assertThat(api.get(PAGE).body()).contains("Solved", "consumed only once", "Close, but wrong");
    }

    private void hintsComeInOrderAndTheLastOneCostsTheRound() throws Exception {
        String round = startRound();
        assertThat(api.form(PAGE + "/hints/2", Map.of()).statusCode()).isEqualTo(409);
        assertThat(api.form(PAGE + "/hints/3", Map.of()).statusCode()).isEqualTo(404);
        for (int hint = 0; hint < 3; hint++) {
            api.form(PAGE + "/hints/" + hint, Map.of());
        }
        send("submissions", body(fixed()), "AC");

        assertThat(debrief(round)).contains("The third hint gave it away.", "it counts as a no");
    }

    private void anExportHasTheDraftWithItsTests() throws Exception {
        saveDraft(fixed());
        Path file = export(home);
        Path other = folder.resolve("other");

        assertThat(run(other, "import", file.toString()).exit()).isZero();
        assertThat(Files.readString(export(other))).contains("squash:bank-import", "//// tests.txt", "Ferry");
    }

    /// Until it's solved, it's in the panel above the list.
    private void itsChapterNamesItsLanguage() throws Exception {
        assertThat(api.get("/practice/levels").body()).contains("Bug squashes in Python");
    }
}
