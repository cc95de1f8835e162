package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.modelclient.ChatServer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A design interview that a language model holds.
@Tag("slow")
@Timeout(90)
class ModelLedDesignTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final MovedClock CLOCK = new MovedClock();
    private static final String CACHED = """
            components:
              API: {kind: service, calls: [Redis]}
              Redis: {kind: cache, misses: [Links]}
              Links: {kind: database}
            """;

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    private final ChatServer chat = new ChatServer();

    /// The model waits until there's one.
    private final BlockingQueue<ChatServer.Response> script = new LinkedBlockingQueue<>();

    private final Semaphore asked = new Semaphore(0);

    private String room = "";

    ModelLedDesignTest() throws IOException {}

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err, CLOCK), 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void begin() throws Exception {
        chat.connect(api, "");
        chat.behave(_ -> {
            asked.release();
            return script.take();
        });
        room = open("/design/url-shortener", Map.of("level", "senior"));
    }

    @AfterEach
    void turnOff() throws Exception {
        chat.close();
        api.form("/setup/language-model/off", Map.of());
    }

    private static String open(String path, Map<String, String> fields) throws Exception {
        return api.form(path, fields).headers().firstValue("Location").orElseThrow();
    }

    private static String chunk(ObjectNode delta, String finish) {
        ObjectNode chunk = JSON.createObjectNode();
        ObjectNode choice = chunk.putArray("choices").addObject().put("index", 0);
        choice.set("delta", delta);
        if (!finish.isEmpty()) {
            choice.put("finish_reason", finish);
        }
        return "data: " + chunk + "\n\n";
    }

    private void willSay(String words) {
        int half = words.length() / 2;
        script.add(new ChatServer.Response(
                200,
                chunk(JSON.createObjectNode().put("content", words.substring(0, half)), "")
                        + chunk(JSON.createObjectNode().put("content", words.substring(half)), "stop")
                        + "data: [DONE]\n\n"));
    }

    /// @param input in which `'` stands for `"`
    static ChatServer.Response calling(String tool, String input) {
        ObjectNode delta = JSON.createObjectNode();
        delta.putArray("tool_calls")
                .addObject()
                .put("index", 0)
                .put("id", "call-1")
                .put("type", "function")
                .putObject("function")
                .put("name", tool)
                .put(
                        "arguments",
                        JSON.createObjectNode()
                                .put("input", input.replace('\'', '"'))
                                .toString());
        return new ChatServer.Response(200, chunk(delta, "tool_calls") + "data: [DONE]\n\n");
    }

    private void willCall(String tool, String input) {
        script.add(calling(tool, input));
    }

    private void willFail() {
        script.add(new ChatServer.Response(401, "{}"));
    }

    private Document page() throws Exception {
        return Jsoup.parse(api.get(room).body());
    }

    private Document talk(String action, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.talk(room, action, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return Jsoup.parse(api.get(room).body());
    }

    private Document post(String action, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(room + action, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return page();
    }

    /// Follows the turn as the page does.
    static void awaitTurn(ApiClient api, String room) throws Exception {
        new RoundClient(
                        api,
                        Jsoup.parse(api.get(room).body()).expectFirst("#talk").attr("data-round"))
                .awaitTurn();
    }

    private Document afterTurn() throws Exception {
        awaitTurn(api, room);
        return page();
    }

    private Document say(String text) throws Exception {
        talk("/ask", Map.of("text", text));
        return afterTurn();
    }

    private int observe(Map<String, String> fields) throws Exception {
        return api.talk(room, "/observe", fields).statusCode();
    }

    private static List<String> lines(Document page) {
        return page.select("#talk-log .prose").eachText();
    }

    private String lastInput() {
        JsonNode messages = chat.requests().getLast().body().path("messages");
        return messages.path(messages.size() - 1).path("content").toString();
    }

    @Test
    void aMessageIsShownAtOnceAndTheReplyTakesOneRequest() throws Exception {
        Document waiting = talk("/ask", Map.of("text", "How long do links live?"));
        assertThat(lines(waiting).getLast()).isEqualTo("How long do links live?");
        assertThat(waiting.select("#talk-log > #arriving:last-child")).hasSize(1);
        assertThat(waiting.select("#facts, form[action$=probe], #stage form, #guided"))
                .isEmpty();

        willSay("Five years.");
        Document answered = afterTurn();
        assertThat(answered.select("#talk-log .by-model").text()).isEqualTo("Interviewer (AI: tiny) Five years.");
        assertThat(observe(Map.of())).isEqualTo(204);
        assertThat(chat.requests()).hasSize(1);
        assertThat(chat.requests().getFirst().text())
                .contains("senior", "Links work for five years", "dead-cache: The cache dies.", "Requests at peak: ")
                .doesNotContain("{links}", "components:");
    }

    @Test
    void aMessageDuringATurnGetsItsOwn() throws Exception {
        talk("/ask", Map.of("text", "Is there a peak?"));
        asked.acquire();
        talk("/ask", Map.of("text", "And a budget?"));
        willSay("Twice the average.");
        willSay("Yes, there's one.");
        assertThat(lines(afterTurn()))
                .endsWith("Is there a peak?", "And a budget?", "Twice the average.", "Yes, there's one.");
    }

    @Test
    void speechGetsOneTurnOnceTheCandidateIsQuiet() throws Exception {
        talk("/ask", Map.of("text", "For the links I would use", "spoken", "yes"));
        assertThat(talk("/ask", Map.of("text", "post grass.", "spoken", "yes")).select("#arriving"))
                .isEmpty();
        willSay("(silent)");
        assertThat(observe(Map.of("quiet", "yes"))).isEqualTo(303);
        assertThat(lines(afterTurn()).getLast()).isEqualTo("post grass.");
        assertThat(observe(Map.of("quiet", "yes"))).isEqualTo(204);
        assertThat(chat.requests()).hasSize(1);
    }

    @Test
    void theClockIsMentionedOnceNearTheEndAndOnceWhenTheTimeIsUp() throws Exception {
        assertThat(observe(Map.of())).isEqualTo(204);
        for (int minutes : List.of(41, 5)) {
            CLOCK.pass(Duration.ofMinutes(minutes));
            assertThat(observe(Map.of())).isEqualTo(303);
            assertThat(observe(Map.of())).isEqualTo(204);
        }
        assertThat(lines(page())).hasSize(3).last().asString().containsIgnoringCase("time");
        assertThat(chat.requests()).isEmpty();
    }

    @Test
    void theModelSpeaksUpOnceAfterALongSilence() throws Exception {
        CLOCK.pass(Duration.ofMinutes(5));
        willSay("Where are you stuck?");

        assertThat(observe(Map.of())).isEqualTo(303);
        assertThat(lines(afterTurn()).getLast()).isEqualTo("Where are you stuck?");
        assertThat(lastInput()).contains("neither spoken nor typed for 5 minutes");
        assertThat(observe(Map.of())).isEqualTo(204);
    }

    @Test
    void eachFailureIsShownWhereItHappenedAndTheRoundIsGuidedUntilTheModelIsBack() throws Exception {
        willFail();
        Document failed = say("First.");
        assertThat(failed.select("#said-1 + .model-failure").text())
                .endsWith("Until it's back, this is a guided round.");
        assertThat(failed.select("#clarify button, #stage button").eachText())
                .contains("Ask me a question", "I know enough");
        assertThat(observe(Map.of())).isEqualTo(204);

        willSay("I'm back.");
        assertThat(say("Second.").select("#guide *")).isEmpty();
        willFail();
        assertThat(say("Third.").select(".model-failure")).hasSize(2);
    }

    @Test
    void itKillsTheCacheAndTheRoomShowsWhatWasTheirsAndWhatWasAssumed() throws Exception {
        room = open("/design/url-shortener", Map.of("level", "staff"));
        post("/draw", Map.of("text", CACHED));
        willCall("simulate", """
                {'run': 'dead-cache', 'settings': [
                  {'name': 'machines', 'to': 'links', 'value': 1, 'quote': 'one machine for the database'},
                  {'name': 'machines', 'to': 'Redis', 'value': 9, 'quote': 'nine cache machines'}]}""");
        willSay("I just killed your cache. Look at the database.");
        Document page = say("I'd run one machine for the database.");

        assertThat(lines(page))
                .endsWith("I'd run one machine for the database.", "I just killed your cache. Look at the database.");
        assertThat(page.select("#shown-run .result-head").text())
                .contains("Objective missed", "the cache died", "Links was 100% busy");
        assertThat(page.select("#from-your-words li").eachText())
                .containsExactly("Links runs on 1 machine. one machine for the database");
        assertThat(page.select("#assumed").text()).contains("Onsite chose the number of machines for", "Redis");
        assertThat(lastInput()).contains("It didn't hold.", "The quote for machines of Redis isn't in their words.");

        CLOCK.pass(Duration.ofMinutes(30));
        assertThat(post("/end", Map.of("review", "yes")).select("#review")).hasSize(1);
        String debrief = post("/confirm", Map.of("review", "yes")).text();
        assertThat(debrief)
                .contains("Onsite had to assume some things")
                .doesNotContain("You didn't get to this question.");
    }

    @Test
    void aCorrectionOnThePageOutlastsTheModelsMisreading() throws Exception {
        post("/draw", Map.of("text", CACHED));
        String misread =
                "{'run': 'peak', 'settings': [{'name': 'machines', 'to': 'Links', 'value': 1, 'quote': 'one primary and replicas'}]}";
        willCall("simulate", misread);
        willSay("Look.");
        String id = say("It has one primary and replicas.")
                .select("#understanding .open-question [name=id]")
                .val();
        assertThat(post("/settle", Map.of("id", id, "value", "4"))
                        .select("#shown-run")
                        .text())
                .contains("Your design has changed since this run.");

        willCall("simulate", misread);
        willSay("Look again.");
        assertThat(say("Try again.").select("#understanding").text()).contains("Links runs on 4 machines.");
    }

    @Test
    void badInputRunsNothing() throws Exception {
        post("/draw", Map.of("text", CACHED));
        willCall("simulate", "{'run': 'earthquake'}");
        willSay("Never mind.");
        assertThat(say("Done.").select("#shown-run")).isEmpty();
        assertThat(lastInput()).contains("Nothing ran.", "peak or dead-cache");
    }

    @Test
    void aHintIsAPreparedOneAndCounts() throws Exception {
        willCall("hint", "collisions");
        willSay("(silent)");
        assertThat(lines(say("I'm stuck.")).getLast()).startsWith("Follow one request through your drawing");
        willCall("hint", "collisions");
        willSay("(silent)");
        say("Still stuck.");
        assertThat(post("/end", Map.of()).text()).contains("Nudge, free", "· Hint Give each server a block of numbers");
    }

    @Test
    void setupsModelKeepsOutWhileAnAppHoldsTheInterview() throws Exception {
        talk("/ask", Map.of("text", "Is there a peak?", "turn", ""));
        talk("/ask", Map.of("text", "", "turn", "Twice the average."));
        Document page = talk("/ask", Map.of("text", "Thanks."));
        assertThat(page.select("#talk-log .by-model").text())
                .isEqualTo("Interviewer (AI: your assistant) Twice the average.");
        assertThat(observe(Map.of())).isEqualTo(204);
        assertThat(chat.requests()).isEmpty();
    }

    @Test
    void aPastedQuestionHasNoSimulator() throws Exception {
        chat.behave(_ -> ChatServer.saying("No facts."));
        String question =
                open("/pasted-designs", Map.of("text", "Design Google Docs")).split("[?#]", 2)[0];
        while (!Jsoup.parse(api.get(question).body())
                .select("#facts [data-soon]")
                .isEmpty()) {
            api.form(question.replace("/design/", "/pasted-designs/") + "/wait", Map.of());
        }
        chat.behave(_ -> script.take());
        room = open(question, Map.of());
        post("/draw", Map.of("text", CACHED));
        willSay("Who edits at once?");
        assertThat(lines(say("Here it is.")).getLast()).isEqualTo("Who edits at once?");
        assertThat(chat.requests().getLast().body().path("tools").findValuesAsText("name"))
                .containsExactly("hint");
        assertThat(lastInput()).contains("Nothing can simulate this design", "Redis");
    }

    /// A token is about four characters.
    @Test
    void twentyTurnsWithThreeSimulationsSendUnderSixtyThousandTokens() throws Exception {
        String message = "I'd keep the links in one table that's keyed by the code, and put a cache in front of it,"
                + " because the clicks outnumber the new links by a hundred to one.";
        for (int turn = 1; turn <= 20; turn++) {
            if (turn == 9) {
                post("/draw", Map.of("text", CACHED));
            }
            if (turn == 11 || turn == 14 || turn == 17) {
                willCall("simulate", turn == 11 ? "peak" : "{'run': 'dead-cache'}");
            }
            willSay("What happens to a click when that cache is slow, and how would you find out?");
            say(message);
        }
        assertThat(chat.requests()).hasSize(23);
        int characters = chat.requests().stream()
                .mapToInt(request -> request.text().length()
                        + request.body().path("tools").toString().length())
                .sum();
        String earlier = chat.requests().get(1).text();
        assertThat(chat.requests().get(2).text())
                .as("a provider can cache it")
                .startsWith(
                        earlier.substring(0, earlier.lastIndexOf("Onsite, now")).strip());
        assertThat(characters / 4).isLessThan(60_000);
    }
}
