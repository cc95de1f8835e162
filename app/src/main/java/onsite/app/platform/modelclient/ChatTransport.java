package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.http.client.HttpClient;
import dev.langchain4j.http.client.HttpClientBuilder;
import dev.langchain4j.http.client.HttpRequest;
import dev.langchain4j.http.client.SuccessfulHttpResponse;
import dev.langchain4j.http.client.sse.ServerSentEvent;
import dev.langchain4j.http.client.sse.ServerSentEventListener;
import dev.langchain4j.http.client.sse.ServerSentEventParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.text.Json;
import org.jspecify.annotations.Nullable;

/// LangChain4j's HTTP client for one streamed request, on [ProviderHttp] and its guards.
///
/// It works on the caller's thread. Failures are thrown past LangChain4j, which would log a provider's words, and so
/// perhaps the key: [Refused], or an [UncheckedIOException].
final class ChatTransport implements HttpClient, HttpClientBuilder {

    /// The provider reported an error, as its response or in the middle of a stream.
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        final transient ProviderResponse response;

        Refused(ProviderResponse response) {
            this.response = response;
        }
    }

    private final long deadline;
    private final Consumer<ObjectNode> amend;
    private boolean hasBegun;
    private String ending = "";

    /// @param deadline as in [System#nanoTime]
    /// @param amend changes the request's body
    ChatTransport(long deadline, Consumer<ObjectNode> amend) {
        this.deadline = deadline;
        this.amend = amend;
    }

    /// Whether a part of a reply has arrived.
    boolean hasBegun() {
        return hasBegun;
    }

    /// The provider's own word for why the reply ended, or empty. LangChain4j only knows the common ones, and
    /// forgets them if the reply calls a tool.
    String ending() {
        return ending;
    }

    @Override
    public void execute(HttpRequest request, ServerSentEventParser parser, ServerSentEventListener listener) {
        Map<String, String> headers = new HashMap<>();
        request.headers().forEach((name, values) -> headers.put(name, values.getFirst()));
        headers.remove("User-Agent");
        ServerSentEventParser.Incremental events = parser.incremental();
        try {
            var body = (ObjectNode) Json.MAPPER.readTree(request.body());
            amend.accept(body);
            ProviderResponse response = ProviderHttp.send(
                    URI.create(request.url()), headers, Json.MAPPER.writeValueAsBytes(body), deadline, line -> {
                        events.feed(StandardCharsets.UTF_8.encode(line)).forEach(event -> pass(event, listener));
                        return hasBegun;
                    });
            events.flush().forEach(event -> pass(event, listener));
            if (!hasBegun) {
                passWhole(response, listener);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        listener.onClose();
    }

    /// Some servers answer a request for a stream in one piece.
    private void passWhole(ProviderResponse response, ServerSentEventListener listener) {
        JsonNode whole = response.json();
        if (response.status() != 200 || !(whole.has("choices") || whole.has("candidates"))) {
            throw new Refused(response);
        }
        if (whole.at("/choices/0") instanceof ObjectNode choice) {
            JsonNode calls = choice.at("/message/tool_calls");
            for (int i = 0; i < calls.size(); i++) {
                ((ObjectNode) calls.get(i)).put("index", i);
            }
            choice.set("delta", choice.remove("message"));
        }
        ending = "stop";
        pass(new ServerSentEvent(null, whole.toString()), listener);
    }

    private void pass(ServerSentEvent event, ServerSentEventListener listener) {
        hasBegun = true;
        if (event.data().strip().equals("[DONE]")) {
            return;
        }
        var response = new ProviderResponse(200, Map.of(), event.data());
        if (response.status() != 200) {
            throw new Refused(response);
        }
        JsonNode chunk = response.json();
        if (!chunk.isObject()) {
            throw new UncheckedIOException(new IOException("a chunk is damaged"));
        }
        Stream.of("/choices/0/finish_reason", "/delta/stop_reason", "/candidates/0/finishReason", "/done_reason")
                .map(pointer -> chunk.at(pointer).asText(""))
                .filter(reason -> !reason.isEmpty())
                .forEach(reason -> ending = reason);
        // Mistral's reasoning models send a list of typed parts.
        if (chunk.at("/choices/0/delta") instanceof ObjectNode delta
                && delta.path("content").isArray()) {
            delta.put(
                    "content",
                    delta.path("content")
                            .valueStream()
                            .filter(part -> part.path("type").asText().equals("text"))
                            .map(part -> part.path("text").asText(""))
                            .collect(Collectors.joining()));
        }
        listener.onEvent(new ServerSentEvent(event.event(), chunk.toString()));
    }

    @Override
    public SuccessfulHttpResponse execute(HttpRequest request) {
        throw new UnsupportedOperationException("Onsite only uses the streaming clients");
    }

    @Override
    public HttpClient build() {
        return this;
    }

    // The deadline replaces both timeouts.

    @Override
    public @Nullable Duration connectTimeout() {
        return null;
    }

    @Override
    public HttpClientBuilder connectTimeout(Duration timeout) {
        return this;
    }

    @Override
    public @Nullable Duration readTimeout() {
        return null;
    }

    @Override
    public HttpClientBuilder readTimeout(Duration timeout) {
        return this;
    }
}
