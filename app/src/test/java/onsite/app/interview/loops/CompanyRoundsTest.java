package onsite.app.interview.loops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Patterns;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Coding rounds as a company holds them.
@Tag("slow")
@Timeout(240)
class CompanyRoundsTest {
    private static final MovedClock CLOCK = new MovedClock();
    private static final Random RANDOM = new Random(1);
    private static final String TRACE = "total 3, count 0; total 7, count 1; total 10, count 2";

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

    private static void aimAt(String company) throws Exception {
        String date = LocalDate.ofInstant(CLOCK.instant(), ZoneOffset.UTC)
                .plusWeeks(4)
                .toString();
        post("/plan", Map.of("company", company, "level", "mid", "date", date, "hours", "2"));
    }

    private static RoundState state(String address) {
        SessionId id =
                SessionId.of(address.substring(address.lastIndexOf('/') + 1)).orElseThrow();
        return RoundState.of(new MockEventLog(server.store().journal()).of(id)).orElseThrow();
    }

    private static String code(int item, String source) throws Exception {
        return new ObjectMapper().writeValueAsString(Map.of("item", item, "language", "python", "source", source));
    }

    private static String solvedWithoutRuns(String trace, String expected, String... failedFirst) throws Exception {
        CLOCK.pass(Duration.ofDays(1));
        SessionId id = SessionId.next(RANDOM);
        var problem = new RoundPlan.Item(RoundType.CODING, ExerciseId.of("subarray-sum"), 45, true, false);
        var plan = new RoundPlan(
                Optional.empty(), 1, RoundType.CODING, "Coding", 45, List.of(problem), OptionalDouble.empty());
        new MockEventLog(server.store().journal()).append(id, plan, CLOCK.instant());
        String round = "/interview/session/" + id;
        post(
                round + "/ask",
                Map.of(
                        "item",
                        "0",
                        "text",
                        "I'd count the prefix sums in a hash map. That's O(n) time and O(n) space."));
        post(round + "/test", Map.of("item", "0", "input", "[3, 4, 3]\n7", "expected", expected, "trace", trace));
        CLOCK.pass(Duration.ofMinutes(10));
        for (String failed : failedFirst) {
            submit(round, failed);
        }
        String source =
                Files.readString(TestContent.ALL.resolve("problems/subarray-sum/submissions/accepted/solution.py"));
        submit(round, source);
        return round;
    }

    private static void submit(String round, String source) throws Exception {
        assertThat(api.post(round + "/submit", code(0, source)).statusCode()).isEqualTo(202);
        for (var sent : state(round).items().getFirst().sent().toList()) {
            api.get("/api/v1/submissions/" + sent.id() + "/events");
        }
    }

    private static void answerFollowUps(String round) throws Exception {
        for (int i = 0; i < 6 && !page(round).contains("That's all from me"); i++) {
            post(round + "/probe", Map.of("item", "0"));
            post(
                    round + "/ask",
                    Map.of(
                            "item",
                            "0",
                            "text",
                            "I would keep the same map of prefix sums and update it for each value, in O(n) time and O(n) space."));
        }
    }

    private static String debrief(String round) throws Exception {
        post(round + "/end", Map.of());
        return page(round);
    }

    @Test
    void aSingleRoundForMetaHasTwoReportedMediumsAndRunsNoCode() throws Exception {
        aimAt("facebook");
        String round = post("/mocks/single", Map.of("type", "coding"));
        Company meta = TestContent.all().interview().company(new Slug("meta")).orElseThrow();

        assertThat(state(round).plan().items()).hasSize(2).allSatisfy(item -> {
            assertThat(meta.hasReported(item.exercise())).isTrue();
            assertThat(TestContent.all().catalog().problem(item.exercise()).map(Problem::difficulty))
                    .contains(Difficulty.MEDIUM);
        });
        assertThat(page(round))
                .contains("We won't run any code today", "Trace a test")
                .doesNotContain("Run your tests");
        HttpResponse<String> run = api.post(round + "/run", code(0, "pass"));
        assertThat(run.statusCode()).isEqualTo(409);
        assertThat(run.body()).contains("Trace a test by hand");
        String elsewhere = new ObjectMapper()
                .writeValueAsString(Map.of(
                        "problem",
                        state(round).plan().items().getFirst().exercise().slug().text(),
                        "language",
                        "python",
                        "source",
                        "pass"));
        assertThat(api.post("/api/v1/runs", elsewhere).statusCode()).isEqualTo(409);
        post(round + "/extra", Map.of());
        assertThat(state(round).items()).hasSize(2);
    }

    @Test
    void theReaderGetsATracedTestEvenAfterASyntaxError() throws Exception {
        String round = solvedWithoutRuns(TRACE, "2", "def broken(");

        assertThat(debrief(round)).contains("it counts as a yes");
        assertThat(new PastedReadings(api).request(state(round).subject()))
                .contains("They couldn't run their code in this round.")
                .containsIgnoringWhitespaces(TRACE);
    }

    @Tag("long")
    @Test
    void theReaderGetsAWrongExpectedAnswerAsItWasWritten() throws Exception {
        String round = solvedWithoutRuns(TRACE, "1");
        debrief(round);

        assertThat(new PastedReadings(api).request(state(round).subject())).contains("→ 1");
    }

    @Tag("long")
    @Test
    void anExtraProblemNeverLowersTheVote() throws Exception {
        String stopped = solvedWithoutRuns(TRACE, "2");
        answerFollowUps(stopped);
        String vote = Patterns.find("(it counts as a \\w+, for the code alone)", debrief(stopped));

        String round = solvedWithoutRuns(TRACE, "2");
        assertThat(page(round)).doesNotContain("Try another problem");
        answerFollowUps(round);
        assertThat(page(round)).contains("Try another problem");
        post(round + "/extra", Map.of());
        post(round + "/extra", Map.of());
        assertThat(state(round).items()).hasSize(2);
        assertThat(page(round)).contains("here's one more", "Trace a test");
        post(round + "/hint", Map.of("item", "1"));
        post(round + "/ask", Map.of("item", "1", "text", "I'd guess at random and hope for the best, in O(1) time."));
        CLOCK.pass(Duration.ofMinutes(40));

        assertThat(debrief(round)).contains(vote, "Extra problem", "Not finished");
        assertThat(new PastedReadings(api).request(state(round).subject()))
                .contains("prefix sums")
                .doesNotContain("hope for the best");
    }
}
