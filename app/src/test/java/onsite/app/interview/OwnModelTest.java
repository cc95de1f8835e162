package onsite.app.interview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.TestModels;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Store;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Interviews with the candidate's own language model.
@Tag("slow")
@Timeout(300)
class OwnModelTest {
    private static final String KEY = "sk-only-for-this-server";
    private static final String MARK = "Interviewer (AI: tiny)";
    private static final String APPROACH = "I'd try every pair with two loops.";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private final ChatServer chat;

    OwnModelTest() throws IOException {
        chat = new ChatServer();
    }

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void turnOn() throws Exception {
        chat.connect(api, KEY);
        chat.behave(_ -> ChatServer.saying("(silent)"));
    }

    @AfterEach
    void turnOff() throws Exception {
        chat.close();
        post("/setup/language-model/off", Map.of());
    }

    private static String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> answer = api.form(path, fields);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(303);
        return answer.headers().firstValue("Location").orElseThrow().replace(server.address(), "");
    }

    private static String page(String path) throws Exception {
        return api.get(path).body().replace("&#39;", "'");
    }

    private static String explained() throws Exception {
        String round = post("/interview/two-sum", Map.of());
        post(round + "/approach", Map.of("item", "0", "text", APPROACH, "time", "n^2", "space", "1"));
        new RoundClient(api, round).awaitTurn();
        return round;
    }

    /// Returns the reply; empty if there's none.
    private static String ask(String round, String text) throws Exception {
        return new RoundClient(api, round).say(text);
    }

    private static Path settings() {
        return home.resolve("language-model.properties");
    }

    private static void waitAtMost(int seconds) throws IOException {
        Files.writeString(settings(), Files.readString(settings()).replaceFirst("seconds=\\d+", "seconds=" + seconds));
    }

    @Test
    void whileItIsOffNothingIsSent() throws Exception {
        post("/setup/language-model/off", Map.of());
        explained();

        assertThat(chat.requests()).isEmpty();
        assertThat(settings()).doesNotExist();
    }

    @Test
    void anAppsTurnReplacesTheModel() throws Exception {
        String round = post("/interview/two-sum", Map.of());
        post(round + "/ask", Map.of("item", "0", "text", "how huge", "turn", "Up to a million."));

        assertThat(new RoundClient(api, round).reply()).isEqualTo("Up to a million.");
        assertThat(page(round)).contains("AI: your assistant");
        assertThat(chat.requests()).isEmpty();
    }

    @Tag("long")
    @Test
    void aStoryOffersItAsAReaderOnlyWhileItIsOn() throws Exception {
        Matcher form = Pattern.compile("action=\"/stories/(\\w{26})\"").matcher(page("/stories/new"));
        assertThat(form.find()).isTrue();
        post("/stories/" + form.group(1), Map.of("title", "Stale prices", "action", "I gave prices a version."));
        String story = "/read/story/" + form.group(1);

        assertThat(page(story)).contains("tiny, on this computer", "I gave prices a version");
        assertThat(chat.requests()).isEmpty();
        post("/setup/language-model/off", Map.of());
        assertThat(page(story)).doesNotContain("tiny, on this computer");
    }

    @Tag("long")
    @Test
    void aTranscriptOffersItAsAReaderOfWhatWasSaid() throws Exception {
        List<TimeRange> time = List.of(new TimeRange(0, 900));
        var speech = new SpeechTranscript(time, List.of(new Utterance(time.getFirst(), "I broke the build.")));
        Instant now = Instant.now();
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new TranscriptStore(store.journal())
                    .put(
                            "question:made-a-mistake",
                            new Transcript(now, Transcript.State.DONE, time, speech, List.of(), List.of()),
                            now);
        }

        assertThat(page("/read/rehearsal/question:made-a-mistake:" + now.toEpochMilli()))
                .contains("tiny, on this computer", "I broke the build.");
        assertThat(chat.requests()).isEmpty();
    }

    @Test
    void inABehavioralRoundItAsksItsOwnQuestionsAndSeesOnlyWhatWasSent() throws Exception {
        String round = post("/mocks/single", Map.of("type", "behavioral"));
        post(round + "/probe", Map.of("item", "0")); // skips the introduction
        post(round + "/notes", Map.of("item", "0", "text", "Not sent yet"));
        assertThat(chat.requests()).isEmpty();

        for (String ask : List.of("Which <b>store</b>?", "Why that store?", "How do you know?")) {
            chat.script(ChatServer.saying(ask));
            post(round + "/answer", Map.of("item", "0", "text", "I tested it in one store."));
            new RoundClient(api, round).awaitTurn();
        }

        assertThat(page(round))
                .contains(
                        MARK, "Which &lt;b&gt;store&lt;/b&gt;?", "Why that store?", "How do you know?", "Not sent yet")
                .doesNotContain("did you do yourself");
        assertThat(chat.requests().getLast().text()).contains("Why that store?").doesNotContain("Not sent yet");
    }

    @Tag("long")
    @Test
    void theRoundGoesOnWhenTheServerIsSlowOrGone() throws Exception {
        waitAtMost(1);
        chat.hang();
        String round = explained();
        assertThat(page(round)).contains("tiny took too long to reply. Until it's back, this is a guided round.");

        chat.close();
        assertThat(ask(round, "Are there duplicates?")).isEmpty();
        assertThat(new RoundClient(api, round).select(".model-failure")).hasSize(2);
        assertThat(new RoundClient(api, round).pick("Is the array sorted?")).contains("no particular order");
    }

    @Test
    void theKeyStaysInItsFileAndNeverGoesToAnotherServer() throws Exception {
        explained();
        assertThat(Files.getPosixFilePermissions(settings())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(page("/setup"))
                .contains("a server on this machine", "Do the lines come in order?")
                .doesNotContain(KEY);
        assertThat(page("/export.json")).contains(APPROACH).doesNotContain(KEY, chat.address());

        chat.choose(api, "other");
        assertThat(settings()).content().contains(KEY);
        try (var other = new ChatServer()) {
            other.choose(api, "other");

            assertThat(api.form("/setup/language-model/test", Map.of()).body()).contains("It works");
            assertThat(other.requests().getFirst().authorization()).isEmpty();
        }
    }

    private static String pressCheck() throws Exception {
        post("/setup/language-model/check", Map.of());
        return ChatServer.checkResult(api);
    }

    @Test
    void savingAModelChecksItOnce() throws Exception {
        api.form("/setup/language-model/test", Map.of());
        chat.choose(api, "tiny");

        assertThat(pressCheck()).startsWith("Passed.");
        assertThat(chat.checks()).hasSize(1);
    }

    @Test
    void onlyTheButtonRepeatsAFailedCheck() throws Exception {
        chat.failCheck();
        chat.choose(api, "moody");
        chat.passCheck();
        chat.choose(api, "moody");
        assertThat(ChatServer.checkResult(api)).startsWith("Failed.");

        assertThat(pressCheck()).startsWith("Passed.");
    }

    @Test
    void aRemoteModelIsCheckedOnceItIsAllowed() throws Exception {
        chat.choose(api, "large-cloud");
        assertThat(pressCheck()).startsWith("Not checked yet.");

        String digest = Jsoup.parse(page("/setup"))
                .select("#model-consent [name=server]")
                .val();
        post("/setup/language-model/allow", Map.of("server", digest));
        assertThat(ChatServer.checkResult(api)).startsWith("Passed.");
    }

    @Test
    void aModelOnlyInterviewsAndTakesNotesAfterAPass() throws Exception {
        chat.answerCheck(_ -> new ChatServer.Response(400, "n_keep >= n_ctx"));
        chat.choose(api, "weak");
        assertThat(ChatServer.checkResult(api))
                .contains("Not checked yet.", "The check stopped", "raise that to 16,384");
        assertThat(api.form("/language-model/offer", Map.of()).body()).contains("weak has to pass");
        assertThat(page(explained())).contains("This is a guided round, because weak hasn't passed the check.");
        assertThat(chat.requests()).isEmpty();

        chat.failCheck();
        assertThat(pressCheck()).startsWith("Failed.").contains("rounds are guided");
        assertThat(api.form("/language-model/offer", Map.of()).body()).contains("weak failed the check");
        assertThat(page("/setup")).contains("not interviewing");
        chat.requests().clear();
        explained();
        String room = post("/design/url-shortener", Map.of());
        post(
                room + "/draw",
                Map.of("text", "components:\n  web: {kind: service, calls: [db]}\n  db: {kind: database}\n"));
        api.talk(room, "/ask", Map.of("text", "The web service writes each link to the db, and reads it from there."));
        post(room + "/go", Map.of("step", "deep-dive", "review", "yes"));
        assertThat(chat.requests()).isEmpty();
    }

    @Test
    void theOfferEndsWithAnAnswer() throws Exception {
        post("/setup/language-model/off", Map.of());
        assertThat(page("/design/url-shortener")).contains("/language-model/offer");
        assertThat(api.form("/language-model/offer", Map.of()).body()).contains("Connect a model", "API key");

        api.form("/language-model/offer", Map.of("answer", "no"));
        assertThat(api.form("/language-model/offer", Map.of()).body()).doesNotContain("<form");
    }

    @Test
    void theDebriefShowsWhatTheRoundUsed() throws Exception {
        chat.behave(_ -> new ChatServer.Response(200, """
                {"choices": [{"message": {"content": "Go on."}}],
                 "usage": {"prompt_tokens": 2400, "completion_tokens": 100, "prompt_tokens_details": {"cached_tokens": 2000}}}"""));
        String round = explained();
        ask(round, "Are there duplicates?");
        post(round + "/end", Map.of());
        assertThat(Jsoup.parse(page(round)).select("#usage").text()).contains("2 requests, 5,000 tokens (80% cached)");
    }

    @Test
    void setupNamesEverythingThatAModelCanGet() throws Exception {
        assertThat(page("/setup"))
                .contains(
                        "your earlier drafts and drawings",
                        "the coding and design questions that you paste",
                        "your résumé",
                        "your files in an assisted round");
    }

    @Test
    void aBadAddressGetsASentenceAndChangesNothing() throws Exception {
        var refused = api.form("/setup/language-model", Map.of("address", "ollama", "model", "m", "key", KEY));

        assertThat(refused.body())
                .contains("Start with http://", "value=\"ollama\"")
                .doesNotContain(KEY);
        assertThat(settings()).content().contains("model=tiny");
    }

    @Tag("long")
    @Test
    void aRealModelHoldsAConversation() throws Exception {
        int port = freePort();
        Process llama = llama(port);
        try (HttpClient client = HttpClient.newHttpClient()) {
            List<String> replies = new CopyOnWriteArrayList<>();
            chat.behave(relay(client, port, 40, replies));
            String round = explained();
            ask(round, "Do you like the weather today?");

            assertThat(page(round)).contains(MARK).doesNotContain("model-failure");
            assertThat(replies).hasSize(2).noneMatch(String::isBlank);
            assertThat(chat.requests().getLast().text())
                    .contains(APPROACH, "the weather")
                    .doesNotContain("class Solution");
        } finally {
            llama.destroyForcibly().waitFor();
        }
    }

    /// Without the relay's limit, it takes longer than Onsite waits.
    @Tag("long")
    @Timeout(900)
    @Test
    void aVerySmallModelFailsTheCheck() throws Exception {
        int port = freePort();
        Process llama = llama(port);
        try (HttpClient client = HttpClient.newHttpClient()) {
            List<String> replies = new CopyOnWriteArrayList<>();
            chat.answerCheck(relay(client, port, 100, replies));
            chat.choose(api, "very-small");

            assertThat(replies).hasSize(1);
            assertThat(ChatServer.checkResult(api)).startsWith("Failed.");
        } finally {
            llama.destroyForcibly().waitFor();
        }
    }

    /// Passes requests on to a real model, and ends its replies early to keep a test short.
    ///
    /// @param replies gets them as they arrive
    private static ChatServer.Behavior relay(HttpClient client, int port, int tokens, List<String> replies)
            throws IOException {
        waitAtMost(200);
        return request -> {
            String body = ((ObjectNode) request.body().deepCopy())
                    .put("max_tokens", tokens)
                    .put("stream", false)
                    .remove(List.of("stream_options"))
                    .toString();
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + request.path()))
                            .header("Authorization", request.authorization())
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            replies.add(new ObjectMapper()
                    .readTree(response.body())
                    .at("/choices/0/message/content")
                    .asText());
            return new ChatServer.Response(
                    response.statusCode(),
                    response.body().replace("\"finish_reason\":\"length\"", "\"finish_reason\":\"stop\""));
        };
    }

    private static int freePort() throws IOException {
        try (var free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    /// llama.cpp's server with SmolLM2, once it listens.
    private static Process llama(int port) throws IOException {
        Path folder = TestModels.FOLDER.resolve("chat");
        Path own = folder.resolve("server/bin/llama-server");
        assertThat(folder.resolve("model.gguf"))
                .as("./check install fetches it")
                .exists();
        String options = "--host 127.0.0.1 --threads 1 --ctx-size 8192 --parallel 1 --temp 0";
        var builder = new ProcessBuilder(Files.exists(own) ? own.toString() : "llama-server");
        builder.command().addAll(List.of("--model", folder.resolve("model.gguf").toString()));
        builder.command().addAll(List.of((options + " --port " + port + " --api-key " + KEY).split(" ")));
        Process llama = builder.redirectErrorStream(true).start();
        BufferedReader output = llama.inputReader(StandardCharsets.UTF_8);
        assertThat(output.lines().anyMatch(line -> line.contains("server is listening")))
                .isTrue();
        return llama;
    }
}
