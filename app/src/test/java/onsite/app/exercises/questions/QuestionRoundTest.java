package onsite.app.exercises.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The conversation of a behavioral round, through the fields that its page sends.
class QuestionRoundTest {
    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() throws Exception {
        var context = TestContext.of(home, System.out);
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String post(String path, Map<String, String> fields) throws Exception {
        return api.form(path, fields).headers().firstValue("Location").orElseThrow();
    }

    private static String page(String path) throws Exception {
        return RecordedVersion.readable(api.get(path).body());
    }

    /// The page from the candidate's message on.
    private static String say(String round, String text, Map<String, String> more) throws Exception {
        Map<String, String> fields = new HashMap<>(more);
        fields.putAll(Map.of("item", "0", "notes", "yes", "text", text));
        String page = api.get(post(round + "/answer", fields)).body();
        return RecordedVersion.readable(page.substring(page.lastIndexOf("id=\"said-")));
    }

    private static String say(String round, String text) throws Exception {
        return say(round, text, Map.of());
    }

    private static String introduced() throws Exception {
        String round = post("/mocks/single", Map.of("type", "behavioral"));
        assertThat(page(round)).contains("Tell me about yourself.").doesNotContain("a time");
        assertThat(say(round, "I work on billing at a bakery.")).contains("Let's get started.");
        return round;
    }

    private static String request(String round) throws Exception {
        post(round + "/end", Map.of());
        return new PastedReadings(api).request(round.replace("/interview/session/", "round/"));
    }

    @Test
    void neitherTheIntroductionNorTheClosingQuestionsReachTheReader() throws Exception {
        String round = introduced();
        assertThat(say(round, "Give me a moment.")).contains("take your time");
        assertThat(say(round, "Can I use an example from school?")).contains("Any real example");
        assertThat(say(round, "I was stuck until we were done. Does that answer it?"))
                .contains("did you do yourself?");
        assertThat(say(round, "Say that again?")).contains("did you do yourself?");
        assertThat(say(round, "Can we move on?")).contains("What would you like to ask me?");
        assertThat(say(round, "How big is your team?")).contains("practice interviewer");
        say(round, "I forgot to mention that I wrote the fix myself.");
        assertThat(say(round, "No, thanks.")).contains("You can end the round.");

        assertThat(request(round))
                .contains("I was stuck until", "I wrote the fix myself")
                .doesNotContain("bakery", "How big is", "like to ask me", "about yourself");
    }

    @Test
    void piecesOfSpeechBecomeOneAnswerThatCanBeCorrected() throws Exception {
        String round = introduced();
        assertThat(say(round, "We shipped late.", Map.of("spoken", "yes"))).contains("is listening");
        assertThat(say(round, "The cash was stale.", Map.of("spoken", "yes")))
                .contains("We shipped late. The cash was stale.", "is listening");
        assertThat(api.form(round + "/observe", Map.of()).statusCode()).isEqualTo(204);
        assertThat(page(post(round + "/observe", Map.of("quiet", "yes")))).contains("did you do yourself?");

        String seq = Pattern.compile("id=\"said-(\\d+)")
                .matcher(api.get(round).body())
                .results()
                .toList()
                .getLast()
                .group(1);
        assertThat(say(round, "We shipped late. The cache was stale.", Map.of("correct", seq)))
                .contains("did you do yourself?");
        assertThat(request(round)).contains("The cache was stale.").doesNotContain("The cash");
    }

    @Test
    void aModelSpeaksUpToALimit() throws Exception {
        String round = introduced();
        var turn = Map.of("turn", "{\"say\": \"I see. Why *then*?\", \"help\": 0}");
        for (int i = 0; i < 6; i++) {
            assertThat(say(round, "We shipped late.", turn)).contains("I see. Why *then*?");
        }
        assertThat(say(round, "Pardon?")).contains("Why *then*?", "AI: your assistant");
        assertThat(say(round, "We shipped late.", turn)).contains("no more questions");
    }

    @Test
    void aModelCanCloseTheQuestion() throws Exception {
        var turn = Map.of("turn", "{\"say\": \"Thanks.\", \"help\": 0, \"topic\": \"close\"}");
        assertThat(say(introduced(), "We shipped late.", turn)).contains("no more questions");
    }
}
