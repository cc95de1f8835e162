package onsite.app;

import static onsite.app.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.Terminal;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.squash.BugSquash;
import onsite.codebase.squash.SquashCatalog;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesignCatalog;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Onsite's main job, over HTTP and with the real content: for one exercise of every type, a wrong
/// attempt fails and a right one passes. The fast tests try one language, and the slow ones the others.
@Tag("end-to-end")
@Timeout(300)
class EndToEndTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path CONTENT = TestContent.ALL;

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static SharedProgramRunner programRunner;

    @BeforeAll
    static void start() {
        var context = new CommandContext(
                Terminal.of(System.out, System.err, false, false, Map.of()),
                // Only our own code runs, so this also works where there's no sandbox.
                Map.of("ONSITE_HOME", home.toString(), "ONSITE_WITHOUT_SANDBOX", "yes"),
                home,
                CONTENT,
                Optional.of(TestContent.snapshotOf(CONTENT)),
                Clock.systemUTC(),
                FeatureRegistry.ALL);
        server = Server.start(context, 0);
        api = new ApiClient(server);
        programRunner = context.runnerForOneSubmission(Language.PYTHON);
    }

    @AfterAll
    static void stop() {
        programRunner.close();
        server.close();
    }

    private static String read(String file) throws IOException {
        return Files.readString(CONTENT.resolve(file));
    }

    /// @param code the text of one file, or several files by their names
    private static void assertVerdict(String verdict, String exercise, Language language, Object code)
            throws Exception {
        assumeTrue(programRunner.toolchain(language).isPresent(), language.label() + " isn't installed");
        String field = code instanceof String ? "source" : "files";
        JsonNode judged =
                post("/api/v1/submissions", Map.of("problem", exercise, "language", language.id(), field, code));

        assertThat(judged.path("verdict").asText()).as("%s", judged).isEqualTo(verdict);
        JsonNode stored =
                json(api.get("/api/v1/submissions/" + judged.path("id").asText()));
        assertThat(stored.path("verdict").asText()).isEqualTo(verdict);
    }

    private static JsonNode post(String path, Map<String, ?> body) throws Exception {
        HttpResponse<String> response = api.post(path, JSON.writeValueAsString(body));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return json(response);
    }

    @Test
    void aCodingProblemIsJudgedInJava() throws Exception {
        aCodingProblemIsJudged(Language.JAVA);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"PYTHON", "GO"})
    void aCodingProblemIsJudged(Language language) throws Exception {
        String right = read("problems/two-sum/submissions/accepted/" + language.fileName());
        String wrong = switch (language) {
            case JAVA -> "class Solution { int[] twoSum(int[] a, int t) { return new int[] {0, 1}; } }";
            case PYTHON -> "class Solution:\n    def two_sum(self, a, t):\n        return [0, 1]\n";
            case GO -> "package solution\nfunc twoSum(a []int, t int) []int { return []int{0, 1} }";
            default -> throw language.notCore();
        };

        assertVerdict("WA", "two-sum", language, wrong);
        assertVerdict("AC", "two-sum", language, right);
        assertThat(json(api.get("/api/v1/problems/two-sum")).path("state").asText())
                .isEqualTo("solved");
    }

    /// The first one builds a toolchain.
    @Tag("long")
    @Test
    void aThreadingKataIsJudgedInGo() throws Exception {
        aThreadingKataIsJudged(Language.GO);
    }

    @Test
    void aThreadingKataIsJudgedInJava() throws Exception {
        aThreadingKataIsJudged(Language.JAVA);
    }

    @Tag("slow")
    @Test
    void aThreadingKataIsJudgedInPython() throws Exception {
        aThreadingKataIsJudged(Language.PYTHON);
    }

    private static void aThreadingKataIsJudged(Language language) throws Exception {
        String folder = "threads/hit-counter/" + (language == Language.JAVA ? "" : language.id());
        String extension = "." + language.extension();

        assertVerdict("WA", "kata:hit-counter", language, read(folder + "/broken/no-lock" + extension));
        assertVerdict("AC", "kata:hit-counter", language, read(folder + "/correct/reference" + extension));
    }

    @Test
    void anObjectDesignIsJudgedInJava() throws Exception {
        anObjectDesignIsJudged(Language.JAVA);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"PYTHON", "GO"})
    void anObjectDesignIsJudged(Language language) throws Exception {
        DesignStage stage = Objects.requireNonNull(
                        ObjectDesignCatalog.read(CONTENT).designs().get(new Slug("parking-lot")))
                .in(language)
                .orElseThrow()
                .stages()
                .getFirst();
        Map<String, String> wrong = stage.translation()
                .map(DesignStage.Translation::starter)
                .orElseGet(() -> stage.wrong().getFirst().files());

        String failure = stage.translation().isPresent() ? "RTE" : "WA"; // starters throw
        assertVerdict(failure, "object:parking-lot-stage-1", language, wrong);
        assertVerdict("AC", "object:parking-lot-stage-1", language, stage.reference());
    }

    @Test
    void aLabIsJudgedInJava() throws Exception {
        aLabIsJudged(Language.JAVA);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"PYTHON", "GO"})
    void aLabIsJudged(Language language) throws Exception {
        String file = language == Language.JAVA ? "IdGenerator.java" : "id_generator." + language.extension();
        String stage = "lab:unique-ids-stage-1";

        assertVerdict("WA", stage, language, read("labs/unique-ids/starter/" + file));
        assertVerdict("AC", stage, language, read("labs/unique-ids/stage-1/solution/" + file));
    }

    @Test
    void aBugSquashIsJudgedInJava() throws Exception {
        aBugSquashIsJudged(Language.JAVA);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"PYTHON", "GO"})
    void aBugSquashIsJudged(Language language) throws Exception {
        BugSquash squash = SquashCatalog.read(CONTENT).all().stream()
                .filter(each -> each.about().language() == language)
                .findFirst()
                .orElseThrow();
        BugSquash.Repair repair = squash.repairs().stream()
                .filter(BugSquash.Repair::right)
                .findFirst()
                .orElseThrow();

        assertVerdict("WA", squash.id().text(), language, squash.program().files());
        assertVerdict("AC", squash.id().text(), language, repair.program().files());
    }

    @Test
    @Tag("long")
    void anAssistedRoundIsJudgedInJava() throws Exception {
        anAssistedRoundIsJudged(Language.JAVA);
    }

    @Test
    void anAssistedRoundIsJudgedInPython() throws Exception {
        anAssistedRoundIsJudged(Language.PYTHON);
    }

    @Tag("slow")
    @Test
    void anAssistedRoundIsJudgedInGo() throws Exception {
        anAssistedRoundIsJudged(Language.GO);
    }

    private static void anAssistedRoundIsJudged(Language language) throws Exception {
        AssistedExercise round = AssistedCatalog.read(CONTENT).all().stream()
                .filter(each -> each.about().language() == language)
                .findFirst()
                .orElseThrow();

        assertVerdict("WA", round.id().text(), language, round.program());
        assertVerdict("AC", round.id().text(), language, round.solved(round.stages()));
    }

    @Test
    void aQueryIsJudged() throws Exception {
        String submissions = "sql/not-referred-by-ann/submissions/";

        assertVerdict("WA", "sql:not-referred-by-ann", Language.SQL, "SELECT id, name FROM customers");
        assertVerdict("AC", "sql:not-referred-by-ann", Language.SQL, read(submissions + "accepted/Solution.sql"));
    }

    @Test
    void aSystemDesignIsSimulatedAndMeasured() throws Exception {
        String sound = """
                components:
                  web: {kind: service, machines: 2, calls: [links]}
                  links: {kind: database, machines: 2}
                """;

        assertThat(outcome(sound)).contains("survived");
        assertThat(outcome(sound.replace("machines: 2", "machines: 1"))).isNotEqualTo(outcome(sound));
    }

    /// The debrief's first line, after a whole interview with this drawing.
    private static String outcome(String drawing) throws Exception {
        String room = form("/design/url-shortener", Map.of("level", "junior"));
        form(room + "/go", Map.of("step", "estimate"));
        String links = number("([\\d,]+) new links a day", room);
        form(room + "/estimate", Map.of("id", "requests", "text", links + " * 101 / 86400 * 2"));
        form(room + "/estimate", Map.of("id", "codes", "text", links + " * 365 * 5"));
        form(room + "/draw", Map.of("text", drawing));
        form(room + "/go", Map.of("step", "deep-dive"));
        DesignInterview interview = Objects.requireNonNull(
                DesignInterviewCatalog.read(CONTENT).interviews().get(new Slug("url-shortener")));
        for (var question : interview.walkthrough()) {
            form(room + "/choose", Map.of("id", question.id(), "text", question.right()));
        }
        form(room + "/run", Map.of("errors", "0", "latency", "25"));
        form(room + "/end", Map.of());
        return Jsoup.parse(api.get(room).body()).expectFirst("#outcome").text();
    }

    /// The digits in the pattern's first group, on the page at this address.
    private static String number(String pattern, String address) throws Exception {
        String page = RecordedVersion.readable(api.get(address).body());
        Matcher found = Pattern.compile(pattern).matcher(page);
        assertThat(found.find()).as(page).isTrue();
        return found.group(1).replace(",", "");
    }

    private static String form(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    @Test
    void aDrillBreaksARealShopAndItsRepairWorks() throws Exception {
        assumeTrue(programRunner.environment().isolates(), "a drill's shop needs the sandbox");
        post("/api/v1/drill", Map.of("drill", "every-other-customer", "seed", 0));

        awaitCheckouts(true);
        post("/api/v1/drill/do", Map.of("action", "set key of orders to 7"));
        awaitCheckouts(false);
        post("/api/v1/drill/stop", Map.of());
        JsonNode debrief = post(
                "/api/v1/drill/stop", Map.of("where", "orders", "what", "configuration-drift", "since", "unknown"));

        assertThat(debrief.path("headline").asText()).startsWith("You fixed it");
    }

    /// Waits until the pager has rung, and checkouts fail or don't.
    private static void awaitCheckouts(boolean failing) throws Exception {
        JsonNode status = json(api.get("/api/v1/drill"));
        while (status.path("page").isNull() || status.at("/failing/buy").asDouble() > 0 != failing) {
            Thread.sleep(200);
            status = json(api.get("/api/v1/drill"));
        }
    }
}
