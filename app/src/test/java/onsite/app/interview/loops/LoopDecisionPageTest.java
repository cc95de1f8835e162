package onsite.app.interview.loops;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.debrief.PracticeRounds;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.interview.room.RoundClient;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A hiring decision says what it rests on.
@Tag("slow")
@Timeout(180)
class LoopDecisionPageTest {
    @TempDir
    private static Path home;

    private static final MovedClock CLOCK = new MovedClock();

    private static Server server;
    private static ApiClient api;
    private static PracticeRounds rounds;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err, CLOCK), 0);
        api = new ApiClient(server);
        rounds = new PracticeRounds(api, CLOCK);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String loop() throws Exception {
        return rounds.post("/mocks", Map.of("company", "google", "level", "mid", "seed", "7"));
    }

    private static void finish(String loop, int from) throws Exception {
        int all = rounds.page(loop).select("#rounds > li").size();
        for (int number = from; number <= all; number++) {
            api.form(loop + "/rounds/" + number, Map.of());
            String round = rounds.page(loop).select("#rounds .name a").getLast().attr("href");
            rounds.post(round + "/end", Map.of());
        }
    }

    @Test
    void theFirstTryCountsAndCodeAloneIsNamed() throws Exception {
        String loop = loop();
        new RoundClient(api, rounds.post(loop + "/rounds/1", Map.of())).debrief();
        var again = new RoundClient(api, rounds.post(loop + "/rounds/1", Map.of("again", "yes")));
        for (int number = 1; number <= 2; number++) {
            RoundClient round = number == 1 ? again : new RoundClient(api, rounds.post(loop + "/rounds/2", Map.of()));
            round.post("approach", Map.of("text", "I try every pair."));
            CLOCK.pass(Duration.ofMinutes(40));
            round.debrief();
        }
        finish(loop, 3);

        Document page = rounds.page(loop);

        assertThat(page.select("#caveats li").eachText())
                .containsExactly(
                        "The decision uses your first try at round 1. Later tries are practice.",
                        "In round 2, only the code was graded. Nobody checked your explanation.");
        assertThat(page.select("#reasons").text()).doesNotContain("Round 1");
        assertThat(page.select("#first-tries a").attr("href"))
                .startsWith("/interview/session/")
                .isNotEqualTo(again.address());
    }

    private static RoundClient talked(String loop, int number) throws Exception {
        var round = new RoundClient(api, rounds.post(loop + "/rounds/" + number, Map.of()));
        round.post("approach", Map.of("text", "I try every pair."));
        CLOCK.pass(Duration.ofMinutes(40));
        round.debrief();
        return round;
    }

    private static List<String> graders(Document page) {
        return page.select("#rounds > li").stream()
                .map(round -> round.select(".hint-line:contains(Graded by)").text())
                .toList();
    }

    @Test
    void itShowsWhoGradedEachRound() throws Exception {
        String loop = loop();
        Element form = rounds.page("/read/" + PracticeRounds.subject(talked(loop, 1)) + "/friend")
                .expectFirst("form[action$=/friend]");
        rounds.submit(form, Map.of("grade", "no"));
        var chat = new PastedReadings(api);
        chat.read(PracticeRounds.subject(talked(loop, 2)), ScriptedReader.grading("no"));
        finish(loop, 3);

        Document page = rounds.page(loop);

        assertThat(graders(page))
                .startsWith("Graded by a friend.", "Graded by a chat.")
                .filteredOn(line -> !line.isEmpty())
                .hasSize(2);
        assertThat(page.select("#caveats li").eachText())
                .containsExactly(
                        "In round 1, a friend gave the grade. Onsite can't tell who filled in that form.",
                        "In round 2, the grade came from a chat or an app, outside Onsite.");
    }

    @Test
    void aReaderThatFailedTheCheckIsNotNamedAsAGrader() throws Exception {
        String loop = loop();
        talked(loop, 1);
        new PastedReadings(api)
                .read(
                        PracticeRounds.subject(talked(loop, 2)),
                        ScriptedReader.grading("yes").flattering());
        finish(loop, 3);

        Document page = rounds.page(loop);

        assertThat(graders(page)).containsOnly("");
        assertThat(page.select("#caveats li").eachText())
                .containsExactly("In round 2, only the code was graded. Nobody checked your explanation.");
    }
}
