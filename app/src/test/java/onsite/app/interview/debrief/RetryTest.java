package onsite.app.interview.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// "Try that moment again", in each kind of room.
@Tag("slow")
@Timeout(180)
class RetryTest {
    @TempDir
    private static Path home;

    private static final MovedClock CLOCK = new MovedClock();

    private static Server server;
    private static ApiClient api;
    private static PracticeRounds rounds;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.err, CLOCK), 0);
        api = new ApiClient(server);
        rounds = new PracticeRounds(api, CLOCK);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String standing(String debrief) throws Exception {
        return rounds.page(debrief).select("#outcome, #standing, #facts").text()
                + rounds.page("/progress").select(".readiness").text();
    }

    @Test
    void aCodingRoundReopensWithItsBugAndItsClock() throws Exception {
        RoundClient first = rounds.withMissedBug();
        String before = standing(first.address());
        CLOCK.pass(Duration.ofHours(5));

        var again = new RoundClient(api, rounds.retry(first.address(), "I'm done."));

        assertThat(again.select("#talk-log").text())
                .contains("I slide a window")
                .doesNotContain("I'm done.", "Walk me through your code");
        assertThat(ApiClient.json(api.get(again.address() + "/code?item=0&language=python"))
                        .path("source")
                        .asText())
                .isEqualTo(PracticeRounds.WINDOW_BUG);
        assertThat(Integer.parseInt(again.select("[role=timer]").attr("data-seconds")))
                .isBetween(360, 480);

        again.type(PracticeRounds.WINDOW);
        again.say("I traced abba and fixed it. I'm done.");
        assertThat(again.press("check")).contains("That passes my tests.");
        again.send("submit", PracticeRounds.WINDOW);
        rounds.post(again.address() + "/end", Map.of());

        assertThat(again.select("#standing").text()).isEqualTo("Your first result stays as it was.");
        assertThat(again.select("#then-and-now").text())
                .containsSubsequence("Walk me through your code", "This time", "I traced abba");
        new PastedReadings(api).read(PracticeRounds.subject(again), ScriptedReader.comparing("better"));
        assertThat(again.select("#outcome").text()).isEqualTo("Better.");
        assertThat(api.form("/read/" + PracticeRounds.subject(again) + "/friend", Map.of("grade", "strong-yes"))
                        .statusCode())
                .isEqualTo(409);
        assertThat(standing(first.address())).isEqualTo(before);
    }

    @Test
    void aStoryReopensAtItsQuestionAndAnAbandonedRetryCountsForNothing() throws Exception {
        RoundClient first = rounds.withStory(PracticeRounds.STORY);

        CLOCK.pass(Duration.ofHours(4));
        String before = standing(first.address());

        var again = new RoundClient(api, rounds.retry(first.address(), "prices went stale"));

        assertThat(again.select("#talk-log").text()).contains("Tell me about").doesNotContain("prices went stale");
        assertThat(again.select("textarea#notes").text()).isEmpty();
        CLOCK.pass(Duration.ofHours(4));
        assertThat(standing(first.address())).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "soon", "99999999999999"})
    void aMomentOutsideTheRoundIsRefused(String before) throws Exception {
        RoundClient first = rounds.withStory(PracticeRounds.STORY);

        assertThat(api.form(first.address() + "/retry", Map.of("item", "0", "before", before))
                        .statusCode())
                .isEqualTo(409);
    }

    @Test
    void aRoundFromBeforeTheCodeWasStoredOffersNoRetry() throws Exception {
        var round = new RoundClient(api, rounds.post("/interview/longest-unique-substring", Map.of()));
        round.send("submit", PracticeRounds.WINDOW_BUG);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            var id = new SessionId(round.address().replace("/interview/session/", ""));
            new MockEventLog(store.journal())
                    .append(id, new MockEvent.Ended(OptionalInt.empty(), false), CLOCK.instant());
        }

        assertThat(round.select(".round-lines > .me").text()).contains("last[ch] + 1");
        assertThat(round.select("form[action$=/retry]")).isEmpty();
    }

    @Test
    void anExerciseInTheSharedEditorReopensWithoutItsLaterSubmissions() throws Exception {
        var first = new RoundClient(api, rounds.post("/mocks/single", Map.of("type", "sql")));
        String exercise = "sql:" + api.get(first.address()).body().replaceFirst("(?s).*?/sql/([a-z0-9-]+).*", "$1");
        for (String query : List.of("select 1 as first_try", "select 2 as second_try")) {
            CLOCK.pass(Duration.ofMinutes(2));
            String body = new ObjectMapper()
                    .writeValueAsString(Map.of("problem", exercise, "language", "sql", "source", query));
            String id = ApiClient.json(api.post("/api/v1/submissions", body))
                    .path("id")
                    .asText();
            api.get("/api/v1/submissions/" + id + "/events");
        }
        int said = first.select("#talk-log > div").size();
        first.debrief();

        var again = new RoundClient(api, rounds.retry(first.address(), "second_try"));

        assertThat(api.get(again.address()).body()).contains("second_try");
        assertThat(again.select("#talk-log > div")).hasSize(said - 1);
    }

    @Test
    void aDesignReopensWithItsDrawingAndEarnsNoRating() throws Exception {
        String room = rounds.post("/design/url-shortener", Map.of());
        rounds.api().talk(room, "/ask", Map.of("text", "What is the budget?"));
        rounds.post(room + "/draw", Map.of("text", "components:\n  early: {kind: service, machines: 2}\n"));
        CLOCK.pass(Duration.ofMinutes(20));
        rounds.api().talk(room, "/ask", Map.of("text", "That's my design."));
        rounds.post(room + "/end", Map.of("review", "yes"));
        rounds.post(room + "/end", Map.of());

        String before = standing(room);
        int ratings = ratings();

        String again = rounds.retry(room, "That's my design");

        assertThat(rounds.page(again).select("#talk-log").text()).contains("What is the budget?");
        assertThat(rounds.page(again).select("#whiteboard").attr("data-text")).contains("early");
        CLOCK.pass(Duration.ofMinutes(20));
        rounds.post(again + "/end", Map.of());
        assertThat(rounds.page(again).select("#standing").text()).isEqualTo("Your first result stays as it was.");
        assertThat(standing(room)).isEqualTo(before);
        assertThat(ratings()).isEqualTo(ratings);
    }

    private static int ratings() throws Exception {
        return api.get("/export.json").body().split("\"done\"", -1).length;
    }
}
