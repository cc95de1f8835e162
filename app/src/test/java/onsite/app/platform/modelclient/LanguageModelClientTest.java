package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import onsite.app.admin.setup.ModelDownloader;
import onsite.app.platform.modelclient.ChatServer.Response;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import onsite.localmodels.models.PretrainedModel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LanguageModelClientTest {
    private static final String KEY = "sk-secret";
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final ChatServer server;
    private ModelProfile profile = ModelProfile.of(ServerKind.OPENAI);

    LanguageModelClientTest() throws IOException {
        server = new ChatServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String reply(Duration patience) throws LanguageModelClient.Unavailable {
        return reply(patience, KEY, new Message("user", "Hello"));
    }

    private String reply(Duration patience, String key, Message... messages) throws LanguageModelClient.Unavailable {
        return model("tiny", key, new ModelLimits(patience, 50, 16_384)).reply(List.of(messages), ReplyFormat.TEXT);
    }

    /// Knows what the earlier ones have learned.
    private LanguageModelClient model(String name, String key, ModelLimits limits) {
        return TestClients.of(new LlmEndpoint(URI.create(server.address()), name, key), limits)
                .with(Meter.NONE, profile, learned -> profile = learned);
    }

    @Test
    void itSendsTheMessagesAndTheKeyAndNothingElse() throws Exception {
        server.behave(_ -> ChatServer.saying("<think>Hm.</think> Hi, " + KEY));

        assertThat(reply(PATIENT)).isEqualTo("Hi, …");
        ChatServer.Request sent = server.requests().getFirst();
        assertThat(sent.path()).isEqualTo("/v1/chat/completions");
        assertThat(sent.authorization()).isEqualTo("Bearer " + KEY);
        assertThat(sent.body().toString()).isEqualTo("""
                        {"model":"tiny","messages":[{"role":"user","content":"Hello"}],"stream":true,\
                        "stream_options":{"include_usage":true},"max_tokens":50,"reasoning_effort":"none"}\
                        """);
    }

    @ParameterizedTest
    @CsvSource({
        "307, 1, redirects to another address",
        "401, 1, rejected your key",
        "404, 1, has no chat API",
        "429, 3, is busy",
        "500, 3, failed with status 500",
        "200, 1, doesn't speak the OpenAI protocol"
    })
    void aRefusalIsExplainedWithoutTheKey(int status, int requests, String sentence) {
        server.behave(_ -> new Response(status, "Bad key " + KEY));

        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContaining(sentence).hasMessageNotContaining(KEY);
        assertThat(server.requests()).hasSize(requests);
    }

    @Test
    void aServerThatWantsTheNewerLimitGetsIt() throws Exception {
        server.behave(request -> request.body().has("max_completion_tokens")
                ? ChatServer.saying("Hi")
                : new Response(400, "Use max_completion_tokens instead."));
        assertThat(reply(PATIENT)).isEqualTo("Hi");
        assertThat(reply(PATIENT)).isEqualTo("Hi");
        assertThat(server.requests()).as("only the first is sent twice").hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"model 'tiny:latest' not found, try pulling it first", "{\"code\":\"model_not_found\"}"})
    void aMissingModelIsToldFromAWrongPath(String body) {
        server.behave(_ -> new Response(404, body));

        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContaining("has no model called tiny");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Should I just tell them?</think>Why?'",
                "'<think>A?</think><think>B?</think> Why?'",
                "'[THINK]Should I just tell them?[/THINK]Why?'",
                "'<thought>Should I just tell them?</thought>Why?'",
                "'Why?<think>Should I just tell them?'",
                "'Why?','reasoning_content':'Should I just tell them?'",
                "[{'type':'thinking','thinking':[{'type':'text','text':'Hm?'}]},{'type':'text','text':'Why?'}]"
            })
    void thoughtsAreNeverSaid(String content) throws Exception {
        server.neverStream();
        server.behave(_ -> ChatServer.responding("{'choices':[{'message':{'content':" + content + "}}]}"));

        assertThat(reply(PATIENT)).isEqualTo("Why?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "''", "'<think>Hm'", "'Should I just tell them? Maybe'"})
    void aReplyThatRanOutOfTokensNamesTheSetting(String content) {
        server.behave(_ -> ChatServer.responding(
                "{'choices':[{'finish_reason':'length','message':{'content':" + content + "}}]}"));

        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContainingAll("ran out of tokens", "“tokens”");
    }

    @Test
    void theTokenLimitLeavesRoomToThinkAndSurvivesSaving(@TempDir Path home) throws IOException {
        var settings = new LanguageModelSettings(home);
        Path file = home.resolve("language-model.properties");
        Files.writeString(file, "address=http://localhost:1\nmodel=tiny\n");
        assertThat(settings.get().orElseThrow().limits().tokensMax()).isEqualTo(8_000);

        Files.writeString(file, "tokens=25000\n", StandardOpenOption.APPEND);
        settings.use(new LlmEndpoint(URI.create(server.address()), "other", ""));
        assertThat(settings.get().orElseThrow().limits().tokensMax()).isEqualTo(25_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "max_tokens is too large: 8000. This model supports at most 4096 completion tokens.",
                "'max_tokens' or 'max_completion_tokens' is too large. This model's maximum context length is 4096."
            })
    void aServerThatRefusesTheLimitIsAskedWithoutOne(String error) throws Exception {
        server.behave(request ->
                request.body().toString().contains("_tokens") ? new Response(400, error) : ChatServer.saying("Hi"));

        assertThat(reply(PATIENT)).isEqualTo("Hi");
    }

    @ParameterizedTest
    @ValueSource(strings = {"the request exceeds the available context size", "context_length_exceeded"})
    void aPromptThatIsRefusedAsTooLongNamesAContextSize(String error) {
        server.behave(_ -> new Response(400, error));

        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContaining("16,384 tokens");
    }

    @Test
    void aPromptThatWasSilentlyCutGetsNoReplyButLostTurnsDo() throws Exception {
        server.behave(_ ->
                ChatServer.responding("{'choices':[{'message':{'content':'Hi'}}],'usage':{'prompt_tokens':2050}}"));
        String code = "total += price * 2;\n".repeat(800);
        var question = new Message("user", "Why?");

        assertThatThrownBy(() -> reply(PATIENT, KEY, new Message("system", code), question))
                .hasMessageContaining("16,384 tokens");
        assertThat(reply(PATIENT, KEY, new Message("system", "Help."), new Message("user", code), question))
                .isEqualTo("Hi");
    }

    private String askForJson() throws LanguageModelClient.Unavailable {
        return model("tiny", "", ModelLimits.USUAL).reply(List.of(new Message("user", "Hello")), ReplyFormat.JSON);
    }

    @Test
    void jsonThatArrivesAsThoughtsIsUsedButNoOtherThoughtIs() throws Exception {
        server.neverStream();
        String reply = "{'choices':[{'finish_reason':'stop','message':{'content':'','reasoning_content':'%s'}}]}";

        server.behave(_ -> ChatServer.responding(reply.formatted("{\\'say\\': 1}")));
        assertThat(askForJson()).isEqualTo("{\"say\": 1}");
        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContaining("empty reply");

        server.behave(_ -> ChatServer.responding(reply.formatted("{} would do, but they seem nervous.")));
        assertThatThrownBy(this::askForJson).hasMessageContaining("empty reply");
    }

    @ParameterizedTest
    @CsvSource({
        "reasoning_effort, Extra inputs are not permitted",
        "reasoning_effort, Unrecognized request argument supplied: reasoning_effort",
        "response_format, response_format.type must be json_schema or text"
    })
    void aRequestAsksForJsonAndNoThinkingUntilTheServerRefuses(String field, String refusal) throws Exception {
        server.behave(request -> request.body().has(field) ? new Response(422, refusal) : ChatServer.saying("Hi"));

        assertThat(askForJson()).isEqualTo("Hi");
        JsonNode first = server.requests().getFirst().body();
        assertThat(first.path("reasoning_effort").asText()).isEqualTo("none");
        assertThat(first.at("/response_format/type").asText()).isEqualTo("json_object");

        server.requests().clear();
        assertThat(askForJson()).isEqualTo("Hi");
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void aBackgroundRequestMayThinkFreely() throws Exception {
        model("tiny", "", ModelLimits.USUAL).inBackground(ReplyFormat.TEXT).reply(List.of("Hello"));

        assertThat(server.requests().getFirst().body().has("reasoning_effort")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 500})
    void withoutASystemRoleTheInstructionsJoinTheFirstMessage(int status) throws Exception {
        server.behave(request -> request.body().findValuesAsText("role").contains("system")
                ? new Response(status, "System role not supported")
                : ChatServer.saying("Hi"));

        for (int i = 0; i < 2; i++) {
            assertThat(reply(PATIENT, KEY, new Message("system", "Help."), new Message("user", "Why?")))
                    .isEqualTo("Hi");
        }
        assertThat(server.requests()).hasSize(3);
        assertThat(server.requests().getLast().text()).isEqualTo("Help.\n\nWhy?");
    }

    @Test
    void llamaCppsTemplateIsToldNotToThink() throws Exception {
        server.behave(_ -> ChatServer.responding(
                "{'system_fingerprint':'b7100-1a2b3c4','choices':[{'message':{'content':'Hi'}}]}"));
        reply(PATIENT);
        reply(PATIENT);

        assertThat(server.requests().getLast().body().path("chat_template_kwargs"))
                .hasToString("{\"enable_thinking\":false}");
    }

    private void beOllama(int context) {
        server.describeModels(_ -> ChatServer.responding(
                "{'model_info':{'general.architecture':'qwen3','qwen3.context_length':" + context + "}}"));
        server.behave(request -> ChatServer.responding(
                request.path().equals("/api/chat")
                        ? "{'message':{'content':'Whole'},'done':true}"
                        : "{'system_fingerprint':'fp_ollama','choices':[{'message':{'content':'Cut'}}]}"));
    }

    @Test
    void ollamaIsToldItsContextAndNotToThink() throws Exception {
        beOllama(131_072);

        assertThat(askForJson()).isEqualTo("Whole");
        assertThat(askForJson()).isEqualTo("Whole");
        assertThat(server.requests()).hasSize(3);
        JsonNode sent = server.requests().getLast().body();
        assertThat(sent.at("/options/num_ctx").asInt()).isEqualTo(16_384);
        assertThat(sent.path("think")).hasToString("false");
        assertThat(sent.path("truncate")).hasToString("false");
        assertThat(sent.path("format").asText()).isEqualTo("json");

        model("gpt-oss:20b", "", ModelLimits.USUAL).reply(List.of(new Message("user", "Hello")), ReplyFormat.TEXT);
        assertThat(server.requests().getLast().body().path("think").asText()).isEqualTo("low");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            131072 | 15000 | 32768 | raise “context” in language-model.properties above 32,768 tokens
            40960  | 90000 | 40960 | takes more than 40,960 tokens: “context”
            8192   | 1     | 8192  | takes more than 8,192 tokens
            """)
    void ollamasContextGrowsWithTheRequestUpToTheModels(int max, int words, int context, String advice)
            throws Exception {
        beOllama(max);
        var request = new Message("user", "why ".repeat(words));

        reply(PATIENT, KEY, request);
        assertThat(server.requests().getLast().body().at("/options/num_ctx").asInt())
                .isEqualTo(context);

        server.behave(_ -> new Response(400, "{\"error\":\"the input length exceeds the context length\"}"));
        assertThatThrownBy(() -> reply(PATIENT, KEY, request)).hasMessageContaining(advice);
    }

    @Test
    void ollamaBehindAProxyKeepsTheOpenAiProtocol() throws Exception {
        server.behave(_ ->
                ChatServer.responding("{'system_fingerprint':'fp_ollama','choices':[{'message':{'content':'Hi'}}]}"));

        assertThat(askForJson()).isEqualTo("Hi");
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void anEndlessReplyIsCutOff() {
        server.behave(_ -> new Response(200, "x".repeat(5 << 20)));

        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContaining("got no reply");
    }

    @Test
    void aCertificateThatJavaDoesNotTrustIsNamed(@TempDir Path folder) throws Exception {
        Path keys = folder.resolve("keys.p12");
        var keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        keytool.command()
                .addAll(List.of("-genkeypair -keyalg EC -dname CN=localhost -storepass secret -keystore".split(" ")));
        keytool.command().add(keys.toString());
        assertThat(keytool.start().waitFor()).isZero();
        var managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(KeyStore.getInstance(keys.toFile(), "secret".toCharArray()), "secret".toCharArray());
        var tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        var secure = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        secure.start();
        String address = "https://127.0.0.1:" + secure.getAddress().getPort();
        try {
            var model = TestClients.of(new LlmEndpoint(URI.create(address), "tiny", ""), ModelLimits.USUAL);
            assertThatThrownBy(() -> model.reply(List.of(new Message("user", "Hello")), ReplyFormat.TEXT))
                    .hasMessageContainingAll("doesn't trust the certificate", "trustStore");
            assertThatThrownBy(() -> new ModelDownloader(address)
                            .open(
                                    PretrainedModel.HEARING,
                                    PretrainedModel.HEARING.files().getFirst()))
                    .hasMessageContaining("doesn't trust the certificate");
        } finally {
            secure.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "EMPTY", "x", "1234", "anything"})
    void aPlaceholderKeyIsAnOrdinaryWord(String key) throws Exception {
        String text = "What if none of x, EMPTY or 1234 matches anything?";
        server.behave(_ -> ChatServer.saying(text));

        assertThat(reply(PATIENT, key, new Message("user", "Hello"))).isEqualTo(text);
    }

    @Test
    void aDockerServiceIsAnotherComputer() {
        URI address = LlmEndpoint.address("http://my_ollama:11434").orElseThrow();

        assertThat(address).hasToString("http://my_ollama:11434/v1");
        assertThat(new LlmEndpoint(address, "tiny", "").isOnThisMachine()).isFalse();
    }

    @Test
    void itGivesUpOnAServerThatIsSlowOrGone() {
        server.hang();
        assertThatThrownBy(() -> reply(Duration.ofMillis(100))).hasMessageContaining("too long");
        server.close();
        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContaining("got no reply");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:1", "http://localhost:1/v1/", "http://localhost:1/v1/chat/completions"})
    void addressesAreReadAsPeopleCopyThem(String typed) {
        assertThat(LlmEndpoint.address(typed)).contains(URI.create("http://localhost:1/v1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost:1",
                "ftp://localhost",
                "http://a:b@localhost",
                "http://localhost?key=1",
                "a b",
                "http://a:b@my_ollama",
                "http://localhost:65536",
                "http://my_ollama:x"
            })
    void otherAddressesAreRefused(String typed) {
        assertThat(LlmEndpoint.address(typed)).isEmpty();
    }

    @Test
    void oneLongRequestDoesNotRemoveTheLimitForGood() throws Exception {
        server.behave(_ ->
                server.requests().size() == 1 ? new Response(400, "max_tokens is too large") : ChatServer.saying("Hi"));
        reply(PATIENT);
        reply(PATIENT);

        assertThat(server.requests())
                .extracting(request -> request.body().has("max_tokens"))
                .containsExactly(true, false, true);
    }
}
