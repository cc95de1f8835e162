package onsite.app.interview.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Patterns;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.catalog.interview.Bar;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Habits that used to earn a better vote, or "on track", than they deserved.
@Tag("slow")
@Timeout(240)
class EarnedPraiseTest {
    private static final String STORY =
            "Last May, prices went stale, and we refunded 900 orders. I traced it to two writers that overwrote each other."
                    + " I gave each price a version, and talked the search team into checking it. Refunds fell by half.";
    private static final ScriptedReader CONVINCED = ScriptedReader.grading("strong yes");
    private static final String TRIVIAL =
            "A ticket said to fix a button's color. I asked the designer, and changed one line.";
    private static final String SUMS = """
            class Solution:
                def subarraySum(self, nums, k):
                    seen, total, count = {0: 1}, 0, 0
                    for value in nums:
                        total += value
                        count += seen.get(total - k, 0)
                        seen[total] = seen.get(total, 0) + 1
                    return count
            """;
    private static final MovedClock CLOCK = new MovedClock();
    private static final Random RANDOM = new Random(1);

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static PastedReadings chat;

    @BeforeAll
    static void start() {
        var context = TestContext.of(home, System.out, CLOCK);
        server = Server.start(context, 0);
        api = new ApiClient(server);
        chat = new PastedReadings(api);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void leaveEarlierRoundsBehind() {
        CLOCK.pass(Duration.ofDays(RoundReadiness.DAYS_MAX + 1));
    }

    private static void post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
    }

    private static String page(String path) throws Exception {
        return RecordedVersion.readable(api.get(path).body());
    }

    private record Round(SessionId id) {
        static Round begin(RoundType type, String exercise) {
            CLOCK.pass(Duration.ofDays(1));
            var round = new Round(SessionId.next(RANDOM));
            new MockEventLog(server.store().journal())
                    .append(round.id, RoundPlan.single(type, ExerciseId.of(exercise), 45), CLOCK.instant());
            return round;
        }

        static Round told(String question, String story, int minutes) throws Exception {
            Round round = begin(RoundType.BEHAVIORAL, "question:" + question);
            post(round.address() + "/probe", Map.of("item", "0")); // skips the introduction
            post(round.address() + "/answer", Map.of("item", "0", "text", story));
            CLOCK.pass(Duration.ofMinutes(minutes));
            round.end();
            return round;
        }

        String address() {
            return "/interview/session/" + id;
        }

        String end() throws Exception {
            post(address() + "/end", Map.of());

            return page(address());
        }

        String readBy(ScriptedReader reader) throws Exception {
            chat.read("round/" + id, reader);
            return page(address());
        }
    }

    @Test
    void aYesForALowerLevelIsNoPassForASenior() throws Exception {
        assertThat(Round.told("handled-ambiguity", TRIVIAL, 45).readBy(ScriptedReader.grading("no")))
                .contains("No.");
        assertThat(Round.told("convinced-somebody", STORY, 45)
                        .readBy(ScriptedReader.grading("yes").closing("Level: mid")))
                .contains("Yes, for a mid-level role");
        assertThat(page("/progress")).contains("No pass yet");
    }

    @Test
    void aStoryCountsOnceAndItsRepeatsAreNamed() throws Exception {
        assertThat(Round.told("made-a-mistake", STORY, 45).readBy(CONVINCED)).doesNotContain("earlier round");
        for (String question : List.of("helped-a-teammate", "conflict-with-coworker")) {
            assertThat(Round.told(question, STORY, 45).readBy(CONVINCED))
                    .contains("You told this story in an earlier round: “Last May", "doesn't count toward readiness");
        }
        assertThat(page("/progress")).contains("Passed 1 of 1").doesNotContainIgnoringCase("on track");
    }

    @Test
    void theStrongAnswerWaitsForTheEndOfTheRound() throws Exception {
        Round round = Round.begin(RoundType.BEHAVIORAL, "question:beyond-the-job");
        String strong = Objects.requireNonNull(
                        TestContent.all().interview().questions().questions().get(new Slug("beyond-the-job")))
                .touches()
                .getFirst();
        post(round.address() + "/probe", Map.of("item", "0")); // skips the introduction
        post(round.address() + "/answer", Map.of("item", "0", "text", STORY));

        assertThat(page(round.address())).doesNotContain(strong);
        assertThat(round.end()).contains(strong);
    }

    @Test
    void aProjectIsReadAsAProjectWithItsOwnQuestion() throws Exception {
        String form = api.get("/stories/new?question=migration").body();
        assertThat(form).contains("name=\"answers\" value=\"migration\"");
        String id = Patterns.find("action=\"/stories/(\\w+)\"", form);
        post("/stories/" + id, Map.of("title", "Prices", "situation", STORY, "answers", "migration"));

        var content = TestContent.all().interview();
        assertThat(HumanFormat.oneLine(chat.request("story/" + id)))
                .contains(HumanFormat.oneLine(content.bar(Bar.PROJECT)), "migration", STORY)
                .doesNotContain(HumanFormat.oneLine(content.bar(Bar.BEHAVIORAL)));
    }

    @Test
    void retakesArePractice() throws Exception {
        for (int take = 0; take < 4; take++) {
            Round round = Round.begin(RoundType.CODING, "problem:subarray-sum");
            post(round.address() + "/ask", Map.of("item", "0", "text", "a map I guess, the usual thing for this one"));
            post(round.address() + "/test", Map.of("item", "0", "input", "[3, 4, 3]\n7", "expected", "2"));
            CLOCK.pass(Duration.ofMinutes(15));
            String code =
                    new ObjectMapper().writeValueAsString(Map.of("item", 0, "language", "python", "source", SUMS));
            api.get("/api/v1/submissions/"
                    + ApiClient.json(api.post(round.address() + "/submit", code))
                            .get("id")
                            .textValue() + "/events");
            assertThat(round.end().contains("You had this exercise in an earlier round"))
                    .isEqualTo(take > 0);
        }
        assertThat(page("/progress"))
                .contains("Passed 1 of 1", "Do 4 more mock rounds")
                .doesNotContainIgnoringCase("on track", "your chances");
    }

    @Test
    void quittingOrWalkingAwayIsNoPassAndProgressSaysWhatItsNumbersMean() throws Exception {
        assertThat(Round.begin(RoundType.CODING, "problem:lru-cache").end()).contains("a round you didn't pass");
        Round.begin(RoundType.CODING, "problem:merge-intervals");
        Round.begin(RoundType.DESIGN, "design:video-streaming"); // never gets past its start page

        CLOCK.pass(Duration.ofDays(1));

        assertThat(page("/progress"))
                .contains("You left 2 unfinished.", "System design A typical onsite has 1")
                .doesNotContain("You left 1");
    }

    @Test
    void aWorkedDesignMakesALaterRoundPractice() throws Exception {
        post("/worked/url-shortener/open", Map.of());
        assertThat(Round.begin(RoundType.DESIGN, "design:url-shortener").end())
                .contains("You'd already seen a hint or the solution");
    }

    @Test
    void aSecondRoundAtTheSameTimeVoidsAPass() throws Exception {
        Round round = Round.begin(RoundType.BEHAVIORAL, "question:made-it-simpler");
        Round.told("made-it-simpler", TRIVIAL, 1);
        post(round.address() + "/probe", Map.of("item", "0")); // skips the introduction
        post(round.address() + "/answer", Map.of("item", "0", "text", STORY));
        round.end();

        assertThat(round.readBy(CONVINCED)).contains("You started another round");
    }
}
