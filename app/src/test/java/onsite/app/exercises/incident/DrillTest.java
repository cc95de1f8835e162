package onsite.app.exercises.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.OldRows;
import onsite.app.PastedReadings;
import onsite.app.Ran;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Drills through their pages and commands.
@Tag("slow")
class DrillTest {

    private static final String DRILL = "/drill/every-other-customer";
    private static final Map<String, String> CAUSE =
            Map.of("where", "orders", "what", "configuration-drift", "since", "unknown");

    @TempDir
    private Path home;

    private Server server;
    private ApiClient api;

    private CommandContext surroundings() {
        return TestContext.of(home, System.out);
    }

    @BeforeEach
    void start() {
        server = Server.start(surroundings(), 0);
        api = new ApiClient(server);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Ran run(String... words) {
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), _ -> 0, words);
    }

    private String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isIn(303, 307);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private String page(String address) throws Exception {
        return RecordedVersion.readable(api.get(address).body());
    }

    /// A shift in which Onsite was killed 20 seconds after the repair.
    private String killedShift() {
        var id = SubmissionId.next(Instant.now(), new java.util.Random(1));
        List<Map<String, String>> entries = List.of(
                Map.of("type", "begin", "exercise", "drill:every-other-customer"),
                Map.of("type", "ready", "clock", "36000"),
                Map.of("type", "seconds", "second", "40", "text", "buy=6/3/0;".repeat(40)),
                Map.of("type", "page", "second", "10", "text", "Checkouts fail."),
                Map.of("type", "tell", "second", "30", "text", "Everything is fine.", "about", "nothing", "next", "5"),
                Map.of("type", "action", "second", "40", "text", "set key of orders to 7"),
                Map.of("type", "done", "second", "40"),
                Map.of("type", "no-such-type", "second", "-4"),
                Map.of("type", "seconds", "second", "60", "text", "buy=6/0/0;".repeat(20)));
        try (Store store = Store.open(surroundings().home().database())) {
            var old = new OldRows(store.journal(PersonId.LOCAL));
            entries.forEach(fields -> old.addFields("shift", id.text(), fields, Instant.now()));
            old.convert(surroundings().migrations());
        }
        return DRILL + "/" + id.text();
    }

    @Test
    void drillsAndCapacityExercisesAreListedAndFound() throws Exception {
        assertThat(page("/incidents"))
                .contains("On call", "Every other customer", "Capacity", "How small can the pool be?");
        assertThat(page("/search?q=every+other+customer")).contains("Every other customer");
        assertThat(page("/capacity/smallest-pool")).contains("Capacity exercise", "Measure it");
        assertThat(page("/capacity/third-server")).contains("Predict").doesNotContain("Measure it");
        assertThat(run("drill", "list", "--json").out())
                .contains("\"slug\":\"every-other-customer\"", "\"done\":false");
    }

    @Test
    void aShiftSurvivesACrashAndOnlyItsFirstDiagnosisCounts() throws Exception {
        String shift = killedShift();
        assertThat(page(shift)).contains("What was the cause?", "Onsite stopped during your shift");
        post(shift + "/cause", CAUSE);
        post(shift + "/cause", Map.of("where", "bank", "what", "deadlock", "since", "unknown"));
        post(shift + "/postmortem", Map.of("response", "900 customers failed to pay."));
        assertThat(page(shift))
                .contains(
                        "You fixed it, and named part of the cause",
                        "You set key of orders to 7",
                        "counts it as partly solved",
                        "show 900");
        assertThat(run("drill", "list").out()).contains("done");
    }

    @Test
    void aReaderJudgesThePostmortemAndTheUpdatesButNotTheRating() throws Exception {
        String shift = killedShift();
        String subject = "shift/" + shift.replaceFirst(".*/", "");
        var readings = new PastedReadings(api);
        assertThat(api.get("/read/" + subject).statusCode()).isEqualTo(404);
        post(shift + "/cause", CAUSE);
        post(shift + "/postmortem", Map.of("cause", "One server had an old key."));

        assertThat(readings.request(subject))
                .contains(
                        "One server had an old key.",
                        "It's 10:00:30. What do you tell customers?",
                        "At 10:00:30: In the last 10 seconds, 30 of 60 checkouts failed.",
                        "Next update in 5 minutes.")
                .containsOnlyOnce("Everything is fine.");
        readings.read(subject, ScriptedReader.grading("strong no"));
        assertThat(page(shift)).contains("What you wrote: Strong no", "counts it as partly solved");

        post(shift + "/postmortem", Map.of("cause", "orders-2 had an old key."));
        assertThat(page(shift)).contains("What you wrote: not graded yet");
    }

    @Test
    void aShiftSurvivesExportAndImport(@TempDir Path other) throws Exception {
        String shift = killedShift();
        post(shift + "/cause", CAUSE);
        String file = other.resolve("history.json").toString();
        assertThat(run("export", file).exit()).isZero();
        server.close();
        home = other;
        assertThat(run("import", file).exit()).isZero();
        start();
        assertThat(page(shift)).contains("You set key of orders to 7", "120 customers");
    }

    @Test
    void askingForAConversationSaysWhatToDoInstead() throws Exception {
        Ran.assertRefused(run("drill", "start", "every-other-customer", "--talk"), "leave out --talk, or choose Mock");
        HttpResponse<String> refused =
                api.post("/api/v1/drill", "{\"drill\": \"every-other-customer\", \"talk\": true}");
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("choose Mock → Incident");
    }

    @Test
    void commandsSayWhatIsMissing() {
        Ran.assertRefused(run("drill", "status"), "No drill is running");
        Ran.assertRefused(run("drill", "stop"), "No drill is running");
        Ran.assertRefused(run("drill", "start", "every-other-customer", "--seed", "-1"), "A seed is a whole number");
        Ran.assertRefused(run("drill", "start", "every-other-custmer"), "did you mean every-other-customer?");
    }

    @Test
    void aShiftInTheTerminalIsKeptWhenOnsiteStops() throws Exception {
        Ran started = run("drill", "start", "every-other-customer");
        assumeFalse(started.err().contains("too busy"), started.err());
        assertThat(started.out()).as(started.err()).contains("Logs:");
        Ran.assertRefused(run("drill", "start", "every-other-customer"), "one shop at a time");
        Ran.assertRefused(run("drill", "do", "restart", "everything"), "There is no service");
        Ran.assertRefused(run("drill", "tell", "Sorry.", "--next", "soon"), "such as 10m");
        assertThat(run("drill", "changes").out())
                .contains("orders 42: Suggest another card", "mailer 6: ")
                .doesNotContain("Server.Response");
        assertThat(run("drill", "changes", "orders", "42").out())
                .containsPattern("Orders.java(?s:.*)\\d \\+ .*Try another one");
        Ran.assertRefused(run("drill", "changes", "orders 99"), "No change matches");
        Ran.assertRefused(run("drill", "do", "refund", "customers"), "Nobody is waiting for a refund");
        assertThat(run("drill", "do", "run SELECT 6 * 7").out()).contains("42");
        assertThat(run("drill", "pin", "settings of orders-2").out()).contains("Pinned");
        assertThat(run("drill", "do", "take", "out", "orders-1").out()).contains("orders-1");
        assertThat(run("drill", "status", "--json").out()).contains("\"action\":\"take out orders-1\"");

        server.close();
        assertThat(ProcessHandle.current()
                        .descendants()
                        .filter(process -> process.info()
                                .commandLine()
                                .orElse("")
                                .contains(home.resolve("shops").toString())))
                .isEmpty();
        start();
        Ran.assertRefused(run("drill", "status"), "No drill is running");
        assertThat(run("drill", "stop", "--where", "orders").out())
                .contains("You took out orders-1", "You pinned", "doesn't count");
    }
}
