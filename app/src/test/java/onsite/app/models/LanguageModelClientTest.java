package onsite.app.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import onsite.app.models.ChatServer.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LanguageModelClientTest {
    private static final String KEY = "sk-secret";
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final ChatServer server;

    LanguageModelClientTest() throws IOException {
        server = new ChatServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String reply(Duration patience) throws LanguageModelClient.Unavailable {
        return new LanguageModelClient(new LlmEndpoint(URI.create(server.address()), "tiny", KEY), patience)
                .reply(List.of(new LanguageModelClient.Message("user", "Hello")), 50);
    }

    @Test
    void itSendsTheMessagesAndTheKeyAndNothingElse() throws Exception {
        server.behave(_ -> ChatServer.saying("<think>Hm.</think> Hi, " + KEY));

        assertThat(reply(PATIENT)).isEqualTo("Hi, …");
        ChatServer.Request sent = server.requests().getFirst();
        assertThat(sent.path()).isEqualTo("/v1/chat/completions");
        assertThat(sent.authorization()).isEqualTo("Bearer " + KEY);
        assertThat(sent.body().toString()).isEqualTo("""
                        {"model":"tiny","stream":false,"messages":[{"role":"user","content":"Hello"}],"max_tokens":50}\
                        """);
    }

    @ParameterizedTest
    @CsvSource({
        "307, redirects to another address",
        "401, rejected your key",
        "404, has no model called tiny",
        "429, is busy",
        "500, returned status 500",
        "200, doesn't speak the OpenAI protocol"
    })
    void aRefusalGetsOneSentenceWithoutTheKeyAndNoSecondRequest(int status, String sentence) {
        server.behave(_ -> new Response(status, "Bad key " + KEY));

        assertThatThrownBy(() -> reply(PATIENT)).hasMessageContaining(sentence).hasMessageNotContaining(KEY);
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void aServerThatWantsTheNewerLimitGetsIt() throws Exception {
        server.behave(request -> request.body().has("max_completion_tokens")
                ? ChatServer.saying("Hi")
                : new Response(400, "Use max_completion_tokens instead."));

        assertThat(reply(PATIENT)).isEqualTo("Hi");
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
            strings = {"", "localhost:1", "ftp://localhost", "http://a:b@localhost", "http://localhost?key=1", "a b"})
    void otherAddressesAreRefused(String typed) {
        assertThat(LlmEndpoint.address(typed)).isEmpty();
    }
}
