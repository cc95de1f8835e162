package onsite.app.interview.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A debrief stays readable when code only fails on a large test.
@Tag("slow")
@Timeout(300)
class FailedTestTest {
    private static final int LINE_MAX = 1_000;

    /// No small input shows its bug.
    private static final String WRONG_WHEN_LARGE = """
            class Solution:
                def subarray_sum(self, nums, k):
                    seen, total, count = {0: 1}, 0, 0
                    for value in nums:
                        total += value
                        count += seen.get(total - k, 0)
                        seen[total] = seen.get(total, 0) + 1
                    return count if len(nums) < 700 else -1
            """;

    private static final MovedClock CLOCK = new MovedClock();

    @TempDir
    private static Path home;

    private static Server server;
    private static PracticeRounds rounds;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.err, CLOCK), 0);
        rounds = new PracticeRounds(new ApiClient(server), CLOCK);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static RoundClient begin(boolean assessment) {
        CLOCK.pass(Duration.ofDays(1));
        var item = new RoundPlan.Item(RoundType.CODING, ExerciseId.of("subarray-sum"), 45, false, assessment);
        var plan = new RoundPlan(
                Optional.empty(), 1, RoundType.CODING, "Screen", 45, List.of(item), OptionalDouble.empty());
        SessionId id = SessionId.next(new SecureRandom());
        new MockEventLog(server.store().journal()).append(id, plan, CLOCK.instant());
        return new RoundClient(rounds.api(), "/interview/session/" + id);
    }

    private static Document submitAndEnd(RoundClient round, String source) throws Exception {
        String code = new ObjectMapper().writeValueAsString(Map.of("item", 0, "language", "python", "source", source));
        String id = ApiClient.json(rounds.api().post(round.address() + "/submit", code))
                .get("id")
                .asText();
        rounds.api().get("/api/v1/submissions/" + id + "/events");
        round.debrief();
        return rounds.page(round.address());
    }

    private static void assertExcerpt(Document debrief) throws Exception {
        assertThat(debrief.select(".failing [aria-label=Input]").text())
                .startsWith("nums = [")
                .endsWith("…");
        assertThat(debrief.select(".failing [aria-label=Yours]").text()).isEqualTo("-1");
        assertThat(debrief.select("main *").stream().map(each -> each.ownText().length()))
                .allMatch(length -> length < LINE_MAX);
        Document whole = rounds.page(debrief.expectFirst(".failing .excerpt a").attr("href"));
        assertThat(whole.select("[aria-label=Input]").text()).hasSizeGreaterThan(LINE_MAX);
    }

    @Test
    void anAssessmentShowsTheStartOfALargeInputAndLinksToTheRest() throws Exception {
        assertExcerpt(submitAndEnd(begin(true), WRONG_WHEN_LARGE));
    }

    @Test
    void soDoesARoundAndNeitherItsLinesNorItsRequestHaveALargeInput() throws Exception {
        RoundClient round = begin(false);
        round.post("test", Map.of("input", "nums = [" + "1, ".repeat(600) + "1], k = 601", "expected", "1"));

        Document debrief = submitAndEnd(round, WRONG_WHEN_LARGE);

        debrief.select("#request").remove();
        assertExcerpt(debrief);
        String request = new PastedReadings(rounds.api()).request(PracticeRounds.subject(round));
        assertThat(request).contains("Wrong Answer", "Test: nums = [1");
        assertThat(request.lines().filter(line -> line.matches(".*\\d, ?-?\\d.*")))
                .allMatch(line -> line.length() < LINE_MAX);
    }

    @Test
    void aSmallInputIsShownWhole() throws Exception {
        Document debrief = submitAndEnd(begin(true), WRONG_WHEN_LARGE.replace("700", "4"));

        assertThat(debrief.select(".failing [aria-label=Input]").text())
                .contains("nums = [", "k = ")
                .doesNotContain("…");
        assertThat(debrief.select(".failing .excerpt")).isEmpty();
    }
}
