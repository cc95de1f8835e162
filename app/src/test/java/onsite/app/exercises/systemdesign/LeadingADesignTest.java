package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A design interview in which the candidate only talks, draws and clicks what the interviewer offers.
@Tag("slow")
class LeadingADesignTest {
    private static final String SKETCH = """
            components:
              API: {kind: service, calls: [Links]}
              Links: {kind: database}
              Copy: {kind: database}
            """;

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    private String room = "";

    @BeforeAll
    static void start() throws Exception {
        server = Server.start(TestContext.of(home, System.out), 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void begin() throws Exception {
        room = api.form("/design/url-shortener", Map.of("level", "junior"))
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    private Document post(String action, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(room + action, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return Jsoup.parse(api.get(room).body());
    }

    private Document say(String text) throws Exception {
        return post("/say", Map.of("text", text));
    }

    private static String step(Document page) {
        return page.expectFirst("#stage").attr("data-step");
    }

    private static String lastLine(Document page) {
        return page.select("#talk-log .prose").getLast().text();
    }

    @Test
    void theBoardIsThereFromTheStartAndWordsMoveTheInterviewOn() throws Exception {
        assertThat(Jsoup.parse(api.get(room).body()).select("#whiteboard, #design-heard"))
                .hasSize(2);
        assertThat(step(say("Let's move on."))).isEqualTo("estimate");
        assertThat(step(say("Let's move on."))).isEqualTo("design");
        post("/draw", Map.of("text", SKETCH));

        Document review = say("That's my design.");
        assertThat(lastLine(review)).contains("API reads from Links.", "How many machines would you run for Links");
        assertThat(review.select("#review [data-shown]").attr("data-route"))
                .isEqualTo("[[\"@clients\",\"API\"],[\"API\",\"Links\"]]");
        assertThat(review.select("#review .open-question input[name=value]").val())
                .isEmpty();
        assertThat(lastLine(say("Yes."))).as("the question is still open").contains("How many machines");
        assertThat(say("Let's say 3.").select("#understanding").text()).contains("Links runs on 3 machines.");
        assertThat(step(say("Yes."))).isEqualTo("deep-dive");

        say("I'd expect 0% to fail, with a p99 of 25 ms.");
        assertThat(say("Yes.").select("#stage table").text()).contains("25 ms");
        assertThat(say("Next question.").select("#stage #result")).isEmpty();
    }

    @Test
    void aCorrectedRouteReplacesTheGuess() throws Exception {
        post("/draw", Map.of("text", SKETCH));
        post("/go", Map.of("step", "deep-dive", "review", "yes"));
        String fields =
                "request=click&reply=2&from=Clients&does=calls&to=API&from=API&does=reads&to=Copy&from=API&does=nothing&to=Links";
        var request = api.to(room + "/walk")
                .POST(HttpRequest.BodyPublishers.ofString(fields))
                .header("Content-Type", "application/x-www-form-urlencoded");
        assertThat(api.send(request).statusCode()).isEqualTo(303);
        assertThat(lastLine(Jsoup.parse(api.get(room).body()))).contains("API reads from Copy.");
        assertThat(lastLine(post("/confirm", Map.of("review", "yes"))))
                .contains("How does your drawing meet “Copy has the data that's read from it”?");
    }

    @Test
    void anAnswerThatFitsNoQuestionIsRefused() throws Exception {
        post("/draw", Map.of("text", SKETCH));
        String id = post("/go", Map.of("step", "deep-dive", "review", "yes"))
                .select("#review [name=id]")
                .val();
        HttpResponse<String> response = api.form(room + "/settle", Map.of("id", id, "value", "lots"));
        assertThat(response.statusCode()).isBetween(400, 422);
        assertThat(response.body()).contains("Enter one number");
    }

    @Test
    void theQuestionsGoOnWithoutADrawing() throws Exception {
        post("/go", Map.of("step", "design"));
        assertThat(step(say("Let's move on."))).isEqualTo("deep-dive");
    }

    @Test
    void aRepairKeepsWhatWasSettled() throws Exception {
        post("/draw", Map.of("text", SKETCH));
        String id = post("/go", Map.of("step", "deep-dive", "review", "yes"))
                .select("#review [name=id]")
                .val();
        post("/settle", Map.of("id", id, "value", "1"));
        post("/end", Map.of());
        room = api.form(room + "/fix", Map.of("dive", ""))
                .headers()
                .firstValue("Location")
                .orElseThrow();
        assertThat(Jsoup.parse(api.get(room).body()).select("#understanding").text())
                .contains("Links runs on 1 machine.");
    }

    @Test
    void aRoundInSilenceGetsNoYes() throws Exception {
        post("/draw", Map.of("text", SKETCH.replace("kind:", "machines: 3, kind:")));
        post("/go", Map.of("step", "deep-dive"));
        post("/run", Map.of("errors", "0", "latency", "25"));
        post("/end", Map.of());
        assertThat(Jsoup.parse(api.get(room).body()).expectFirst("#result").text())
                .contains("It has no grade until somebody reads it.")
                .doesNotContainIgnoringCase("yes");
    }
}
