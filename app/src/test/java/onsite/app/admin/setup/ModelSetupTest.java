package onsite.app.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.modelclient.ChatServer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Choosing a language model and a speech recognizer in Setup.
@Tag("slow")
class ModelSetupTest {

    private static final String KEY = "sk-0123456789-secret";
    private static final String MODELS =
            "{\"data\": [{\"id\": \"tiny\"}, {\"id\": \"text-embedding\"}, {\"id\": \"large\"}]}";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Document post(String path, Map<String, String> fields) throws Exception {
        Document page = Jsoup.parse(api.form("/setup/" + path, fields).body());
        assertThat(page.html()).doesNotContain(KEY);
        return page;
    }

    @Test
    void aKeyIsPastedOnceAndSavingTestsIt() throws Exception {
        try (var chat = new ChatServer()) {
            chat.behave(request -> request.path().endsWith("/models")
                    ? new ChatServer.Response(200, MODELS)
                    : ChatServer.passingTheTest(request));

            Document listed = post(
                    "language-model/list",
                    Map.of("provider", "other", "address", chat.address(), "key", " " + KEY + "\n"));
            assertThat(listed.select("#model option").eachText()).containsExactly("Choose one", "large", "tiny");
            Document saved = post("language-model", Map.of("address", chat.address(), "model", "large", "test", "yes"));

            assertThat(saved.select("#tested").text())
                    .isEqualTo("It works: large calls tools, so it can interview once it has passed the check.");
            assertThat(chat.requests())
                    .hasSize(3)
                    .allMatch(request -> request.authorization().equals("Bearer " + KEY));
        }
    }

    @Test
    void aProviderNeedsAKeyAndAServerWithoutAListNeedsAName() throws Exception {
        assertThat(post("language-model/list", Map.of("provider", "gemini"))
                        .select("#key-about")
                        .text())
                .contains("Paste a key");
        try (var chat = new ChatServer()) {
            chat.behave(_ -> new ChatServer.Response(404, ""));
            assertThat(post("language-model/list", Map.of("address", chat.address()))
                            .select("input#model"))
                    .hasSize(1);

            chat.behave(_ -> new ChatServer.Response(401, "Wrong key " + KEY));
            assertThat(post("language-model/list", Map.of("address", chat.address(), "key", KEY))
                            .select("#key-about")
                            .text())
                    .contains("rejected your key");
        }
    }

    @Test
    void onlyLocalServersWithModelsAreFound() throws Exception {
        try (var models = new ChatServer();
                var website = new ChatServer()) {
            models.behave(_ -> new ChatServer.Response(200, MODELS));
            website.behave(_ -> new ChatServer.Response(200, "<html>"));
            List<LocalServer> asked = Stream.of(models.address(), website.address(), "http://127.0.0.1:1/v1")
                    .map(address -> new LocalServer("Ollama", URI.create(address), List.of()))
                    .toList();

            assertThat(LocalServer.withModels(asked, Duration.ofMinutes(2)))
                    .singleElement()
                    .extracting(LocalServer::models)
                    .isEqualTo(List.of("large", "tiny"));
        }
    }

    @Test
    void audioOnlyGoesToAnotherComputerAfterAYes() throws Exception {
        List<String> uploads = new CopyOnWriteArrayList<>();
        var recognizer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        recognizer.createContext("/v1/audio/transcriptions", exchange -> {
            try (exchange) {
                uploads.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
                byte[] body = "{\"text\": \" It goes to ClickHouse.\"}".getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        recognizer.start();
        // Onsite takes this form of the loopback address for another computer.
        String host = "[::ffff:127.0.0.1]:" + recognizer.getAddress().getPort();
        try {
            assertThat(post("recognizer", Map.of("speech-address", "http://" + host, "allow", "another.example"))
                            .select("#recognizer-result")
                            .text())
                    .contains("Yes, send my audio");
            Files.writeString(home.resolve("speech-recognizer.properties"), "address=http://" + host);
            assertThat(api.get("/speaking/controls").body()).doesNotContain("data-ready");
            assertThat(uploads).isEmpty();

            Document allowed = post(
                    "recognizer",
                    Map.of(
                            "speech-address",
                            "http://" + host,
                            "speech-key",
                            KEY,
                            "allow",
                            "http://" + host + "/v1/audio/transcriptions"));
            assertThat(allowed.text()).contains("It works", "Audio goes to " + host);
            assertThat(api.get("/speaking/controls").body()).contains("data-ready", host);
            assertThat(post("recognizer", Map.of("speech-address", "http://" + host + "/other"))
                            .text())
                    .contains("Yes, send my audio");
            assertThat(api.get("/transcripts/story:none/summary").body()).contains(host);
            assertThat(speak("name=ClickHouse")).contains("It goes to ClickHouse.");
            assertThat(uploads.getLast()).contains("RIFF", "we talk about ClickHouse");
        } finally {
            recognizer.stop(0);
            api.form("/setup/recognizer/off", Map.of());
        }
    }

    /// Hums a vowel into a round, and returns the response that has the turn.
    private static String speak(String query) throws Exception {
        String round = api.form("/interview/two-sum", Map.of())
                .headers()
                .firstValue("Location")
                .orElseThrow()
                .replaceFirst(".*/", "");
        ByteBuffer samples = ByteBuffer.allocate(4 * 32_000).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; samples.hasRemaining(); i++) {
            double loudness = i > 8_000 && i < 30_000 ? 4_000 * (1.2 + Math.sin(i / 600.0)) : 0;
            samples.putShort((short) (loudness * (Math.sin(i / 18.0) + Math.sin(i / 9.0) + Math.sin(i / 4.5)) / 2));
        }
        long at = System.currentTimeMillis();
        byte[] sound = samples.array();
        String heard;
        do {
            heard = api.send(api.to("/speaking/%s/sound?mark=live&mark=flush&at=%d&%s".formatted(round, at, query))
                            .POST(HttpRequest.BodyPublishers.ofByteArray(sound)))
                    .body();
            sound = new byte[0];
        } while (heard.contains("\"transcribing\":true"));
        return heard;
    }

    @Test
    void aBadAddressOfARecognizerGetsASentenceThatThePageCanShow() throws Exception {
        var response = api.form("/setup/recognizer", Map.of("speech-address", "127.0.0.1:8081"));

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(Jsoup.parse(response.body()).select("#recognizer-result").text())
                .contains("Start with http://");
    }
}
