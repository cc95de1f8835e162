package onsite.app.interview.room;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An online assessment, from its start to its debrief.
@Tag("slow")
@Timeout(600)
class AssessmentTest {
    private static final MovedClock CLOCK = new MovedClock();
    private static final Random RANDOM = new Random(1);
    private static final String CONSTANT = "class Solution:\n    def subarray_sum(self, nums, k):\n        return 0\n";
    private static final String BRUTE_FORCE = """
            class Solution:
                def subarray_sum(self, nums, k):
                    count = 0
                    for start in range(len(nums)):
                        total = 0
                        for num in nums[start:]:
                            total += num
                            count += total == k
                    return count
            """;

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.out, CLOCK), 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void nextDay() {
        CLOCK.pass(Duration.ofDays(1));
    }

    private static String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private static Document page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    private static String begin(String... problems) {
        List<RoundPlan.Item> items = Stream.of(problems)
                .map(slug -> new RoundPlan.Item(RoundType.CODING, ExerciseId.of(slug), 45, false, true))
                .toList();
        var plan = new RoundPlan(
                Optional.empty(), 1, RoundType.CODING, "Online assessment", 90, items, OptionalDouble.empty());
        SessionId id = SessionId.next(RANDOM);
        new MockEventLog(server.store().journal()).append(id, plan, CLOCK.instant());
        return "/interview/session/" + id;
    }

    private static String solution(String problem) throws Exception {
        return Files.readString(TestContent.ALL.resolve("problems/" + problem + "/submissions/accepted/solution.py"));
    }

    private static String code(int item, String source) throws Exception {
        return new ObjectMapper().writeValueAsString(Map.of("item", item, "language", "python", "source", source));
    }

    /// @return the submission's id, once it has its verdict
    private static String submit(String round, int item, String source) throws Exception {
        String id = ApiClient.json(api.post(round + "/submit", code(item, source)))
                .get("id")
                .asText();
        assertThat(api.get("/api/v1/submissions/" + id + "/events").body())
                .contains("event: verdict")
                .doesNotContain("expected");
        return id;
    }

    @Test
    void itHasTwoProblemsOnOneClockAndNoInterviewer() throws Exception {
        assertThat(page("/mocks?round=assessment").select("#next").text()).isEqualTo("Mock round: Online assessment");
        String round = post("/mocks/single", Map.of("type", "assessment"));

        Document room = page(round);
        assertThat(room.select("#problems button")).hasSize(2);
        assertThat(room.select(".clock").attr("data-most")).isEqualTo("5400");
        assertThat(room.select("#talk, .road")).isEmpty();
        assertThat(room.select("#problem").text()).contains("Constraints");
        post(round + "/item", Map.of("item", "1"));
        assertThat(page(round).select("#problem-title").text())
                .isNotEqualTo(room.select("#problem-title").text());
        for (String action : List.of("ask", "hint", "pause")) {
            assertThat(api.form(round + "/" + action, Map.of("item", "1", "text", "Is it sorted?"))
                            .statusCode())
                    .as(action)
                    .isEqualTo(409);
        }

        post(round + "/end", Map.of());
        assertThat(page(round).select("#outcome").text()).contains("without submitting anything, so there's no grade");
        assertThat(api.form(round + "/resume", Map.of()).statusCode()).isEqualTo(409);
    }

    @Test
    void theDebriefShowsTheTestThatEachUnsolvedProblemFailed() throws Exception {
        String round = begin("subarray-sum", "two-sum");
        String constant = submit(round, 0, CONSTANT);
        submit(round, 1, solution("two-sum"));
        post(round + "/end", Map.of());

        Document debrief = page(round);
        assertThat(debrief.select(".failed-problem h2").eachText())
                .containsExactly("Subarray Sum Equals K: Wrong Answer");
        assertThat(debrief.select(".failed-problem .evidence").text()).contains("nums", "Expected");
        assertThat(debrief.select(".failed-problem > p a").attr("href")).isEqualTo("/submissions/" + constant);
    }

    @Test
    void aConstantEarnsNothingAndABruteForceEarnsTheSmallTests() throws Exception {
        String round = begin("subarray-sum", "two-sum");

        String constant = submit(round, 0, CONSTANT);
        assertThat(page(round).select(".gist").text()).isEqualTo("Passed 0 of 12 test groups.");
        assertThat(api.get("/submissions/" + constant).statusCode()).isEqualTo(409);
        assertThat(api.get("/api/v1/submissions/" + constant).statusCode()).isEqualTo(409);
        assertThat(api.post("/api/v1/submissions", ApiClient.body("subarray-sum", "python", CONSTANT))
                        .statusCode())
                .isEqualTo(409);

        submit(round, 0, BRUTE_FORCE);
        Document room = page(round);
        assertThat(room.select(".gist").text()).isEqualTo("Passed 6 of 12 test groups.");
        assertThat(room.select("#runs .cases > details")).hasSize(3);
        assertThat(room.select("#runs").text()).contains("didn't get to run").doesNotContain("large numbers");

        submit(round, 0, CONSTANT);
        submit(round, 1, solution("two-sum"));
        post(round + "/end", Map.of());
        Document debrief = page(round);
        assertThat(debrief.select("#outcome").text()).isEqualTo("You scored 75% and solved 1 of 2 problems.");
        assertThat(debrief.select("#standing").text()).isEqualTo("That's a no.");
        assertThat(debrief.select("#facts").text()).containsSubsequence("Problem 1", "50%", "Problem 2", "100%");
        assertThat(debrief.select("main").text()).contains("Companies set their own cutoffs");
        assertThat(debrief.select("aside a[href^=/submissions/]")).hasSize(4);
        assertThat(page("/submissions/" + constant).text()).contains("Wrong Answer");
        assertThat(page("/mocks").select("#debriefs").text()).contains("Online assessment, just now No");
    }

    @Test
    void theCodeInTheEditorIsSubmittedWhenTimeEnds() throws Exception {
        String round = begin("remove-duplicates-sorted");
        assertThat(api.put(round + "/code", code(0, solution("remove-duplicates-sorted")))
                        .statusCode())
                .isLessThan(300);

        CLOCK.pass(Duration.ofMinutes(91));

        assertThat(api.post(round + "/submit", code(0, "pass")).statusCode()).isEqualTo(409);
        Document debrief;
        do {
            debrief = page(round); // waits a few seconds for the verdict
        } while (debrief.text().contains("still judging"));
        assertThat(debrief.select("#outcome").text()).isEqualTo("You scored 100% and solved 1 of 1 problem.");
        assertThat(debrief.select("#standing").text()).isEqualTo("That's a strong yes.");
    }

    @Test
    void aLoopsAssessmentSaysWhetherYouWouldGoOn() throws Exception {
        String loop = post("/mocks", Map.of("company", "meta", "stage", "assessment", "level", "mid"));
        String link = page(loop).select("#link").text();
        String round = post(loop + "/rounds/1", Map.of());
        assertThat(link).isEmpty();
        assertThat(page(round).select("#problems button")).hasSize(2);

        CLOCK.pass(Duration.ofMinutes(91));

        assertThat(page(loop).select("#state").text()).isEqualTo("You wouldn't go on to the next stage");
        assertThat(page("/progress").text()).doesNotContain("Where your time goes");
    }
}
