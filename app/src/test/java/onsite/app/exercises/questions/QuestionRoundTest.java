package onsite.app.exercises.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.room.RoundClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The conversation of a behavioral round, through the fields that its page sends.
class QuestionRoundTest {
    @TempDir
    private static Path home;

    private static Server server;

    @BeforeAll
    static void start() throws Exception {
        var context = TestContext.of(home, System.out);
        server = Server.start(context, 0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static RoundClient introduced() throws Exception {
        var round = RoundClient.begin(server, "/mocks/single", Map.of("type", "behavioral"));
        assertThat(round.lines()).singleElement().asString().contains("Tell me about yourself.");
        round.answer("I work on billing at a bakery.");
        assertThat(round.select("#notes-actions").text()).contains("Go on to the question");
        round.press("probe");
        assertThat(round.select("#opening")).isNotEmpty();
        return round;
    }

    @Test
    void theIntroductionDoesNotReachTheReader() throws Exception {
        RoundClient round = introduced();
        round.answer("I was stuck until we were done.");
        while (round.offers("probe")) {
            round.press("probe");
        }
        assertThat(round.reply()).contains("you can end the round.");
        round.answer("I forgot to mention that I wrote the fix myself.");

        assertThat(round.request())
                .contains("I was stuck until", "I wrote the fix myself")
                .doesNotContain("bakery", "about yourself");
    }

    @Test
    void theLatestPieceOfSpeechCanBeCorrected() throws Exception {
        RoundClient round = introduced();
        round.post("answer", Map.of("text", "We shipped late.", "notes", "yes", "spoken", "yes"));
        round.post("answer", Map.of("text", "The cash was stale.", "notes", "yes", "spoken", "yes"));
        List<String> seqs = round.select("#talk-log .me").eachAttr("id").stream()
                .map(id -> id.replace("said-", ""))
                .toList();

        assertThat(round.status("answer", Map.of("text", "We shipped early.", "correct", seqs.get(1))))
                .isEqualTo(409);
        round.post("answer", Map.of("text", "The cache was stale.", "correct", seqs.getLast()));

        assertThat(round.request())
                .containsSubsequence("We shipped late.", "The cache was stale.")
                .doesNotContain("The cash", "shipped early");
    }

    @Test
    void anAppsWordsStayTextAndReplaceTheButtons() throws Exception {
        RoundClient round = introduced();

        round.post("answer", Map.of("text", "We shipped late.", "turn", "I see. Why *then*?"));

        assertThat(round.select(".latest").text()).isEqualTo("Interviewer (AI: your assistant) I see. Why *then*?");
        assertThat(round.offers("probe")).isFalse();
    }
}
