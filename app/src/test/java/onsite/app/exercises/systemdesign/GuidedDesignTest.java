package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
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

/// A design interview without a model.
@Tag("slow")
class GuidedDesignTest {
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

    private Document talk(String action, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.talk(room, action, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return Jsoup.parse(api.get(room).body());
    }

    private Document post(String action, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(room + action, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return Jsoup.parse(api.get(room).body());
    }

    private Document say(String text) throws Exception {
        return talk("/ask", Map.of("text", text));
    }

    private static String step(Document page) {
        return page.expectFirst("#stage").attr("data-step");
    }

    private static String lastLine(Document page) {
        return page.select("#talk-log .prose").getLast().text();
    }

    private Document go(String step) throws Exception {
        return post("/go", Map.of("step", step, "review", "yes"));
    }

    @Test
    void wordsGoIntoTheTranscriptAndNothingMore() throws Exception {
        List<String> messages = List.of(
                "a 7 character base62 code",
                "How long do links live?",
                "Give me a hint.",
                "Let's move on.",
                "It's 200 requests a second.");
        for (String message : messages) {
            say(message);
        }
        Document page = talk("/ask", Map.of("text", "I'm thinking aloud.", "spoken", "yes"));
        assertThat(api.talk(room, "/observe", Map.of("quiet", "yes")).statusCode())
                .isEqualTo(204);

        assertThat(page.select("#talk-log .me .prose").eachText()).hasSize(6).containsAll(messages);
        assertThat(page.select("#talk-log > div:not(.me)")).as("the opening").hasSize(1);
        assertThat(page.select("#guided"))
                .singleElement()
                .satisfies(it -> assertThat(it.text()).contains("Nobody answers"));
        assertThat(page.select("#sums textarea, #sums output, #confirmed").text())
                .isBlank();
        assertThat(step(page)).isEqualTo("clarify");
        assertThat(post("/end", Map.of()).text()).contains(messages);
    }

    @Test
    void aPickedQuestionGetsItsFactAndIsNotTheCandidatesOwn() throws Exception {
        Document page = talk("/ask", Map.of("question", "retention"));
        assertThat(lastLine(page)).startsWith("You picked “How long do links live?” Links work for five years");
        assertThat(page.select("#confirmed").text()).contains("Links work for 5 years");
        assertThat(page.select("#talk-log .me, #facts li [value=retention]")).isEmpty();
        assertThat(page.select("#facts li [value=peak]").parents().attr("data-keywords"))
                .contains("spikes");
        assertThat(api.talk(room, "/ask", Map.of("question", "regions")).statusCode())
                .as("only for staff")
                .isEqualTo(404);
    }

    @Test
    void probesAndHintsComeInTurnUntilTheyRunOut() throws Exception {
        assertThat(lastLine(talk("/probe", Map.of()))).startsWith("What will you build");
        assertThat(talk("/probe", Map.of()).select("#clarify").text()).doesNotContain("Ask me a question");
        assertThat(go("estimate").select("#clarify").text()).contains("Ask me a question");
        assertThat(lastLine(talk("/hint", Map.of()))).startsWith("Start with the requests in one day.");
        assertThat(lastLine(talk("/hint", Map.of("given", "0"))))
                .as("a double click")
                .startsWith("Start with");
        assertThat(lastLine(talk("/hint", Map.of()))).isEqualTo("There are no more hints for this part.");
    }

    @Test
    void theButtonsLeadFromTheStartToTheDebrief() throws Exception {
        assertThat(Jsoup.parse(api.get(room).body()).select("#whiteboard, #design-heard"))
                .hasSize(2);
        assertThat(step(go("estimate"))).isEqualTo("estimate");
        assertThat(post("/estimate", Map.of("id", "requests", "text", "10M clicks/day ÷ 86,400 × 2"))
                        .select("#sum-requests strong")
                        .text())
                .isEqualTo("231/s");
        assertThat(step(go("design"))).isEqualTo("design");
        post("/draw", Map.of("text", SKETCH));

        Document review = go("deep-dive");
        assertThat(lastLine(review)).contains("API reads from Links.", "How many machines would you run for Links");
        assertThat(review.select("#review [data-shown]").attr("data-route"))
                .isEqualTo("[[\"@clients\",\"API\"],[\"API\",\"Links\"]]");
        assertThat(review.select("#review .open-question input[name=value]").val())
                .isEmpty();
        String id = review.select("#review [name=id]").val();
        assertThat(post("/settle", Map.of("id", id, "value", "3"))
                        .select("#understanding")
                        .text())
                .contains("Links runs on 3 machines.");
        assertThat(step(post("/confirm", Map.of("review", "yes")))).isEqualTo("deep-dive");

        Document page = post("/run", Map.of("errors", "0", "latency", "25"));
        assertThat(page.select("#stage table").text()).contains("25 ms");
        while (page.select("#stage [action$=/end]").isEmpty()) {
            assertThat(page.select("#stage [action$=/next]")).hasSize(1);
            page = post("/next", Map.of());
        }
        assertThat(post("/end", Map.of()).select("#talk")).isEmpty();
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
        assertThat(step(go("deep-dive"))).isEqualTo("deep-dive");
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
