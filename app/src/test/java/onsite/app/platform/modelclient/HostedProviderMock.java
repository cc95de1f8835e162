package onsite.app.platform.modelclient;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A hosted provider's model list and chat completions, on loopback. It streams if a request asks for that.
abstract class HostedProviderMock implements AutoCloseable {
    static final String KEY = "fake-key-for-tests";
    static final String REPLY = """
            {"facts":[],"say":"Go on.","help":0,"topic":"","heard":[],"moveOn":false}""";
    private static final ObjectMapper JSON = new ObjectMapper();

    record Answer(int status, Object body) {}

    private final List<JsonNode> accepted = new CopyOnWriteArrayList<>();
    private final AtomicInteger refused = new AtomicInteger();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String base;
    private volatile MockStream.Hold hold = MockStream.Hold.released();

    HostedProviderMock(String base) throws IOException {
        this.base = base;
        server.createContext("/", this::handle);
        server.start();
    }

    /// Models that work with chat completions, named as in a chat request.
    abstract List<String> chatModels();

    abstract Answer models(HttpExchange exchange);

    /// Answers a chat request. The key is null if there is no bearer token; unreadable JSON is a missing node.
    Answer chat(@Nullable String key, JsonNode request) {
        return new Answer(404, object());
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + base;
    }

    /// The chat requests that got a completion, oldest first.
    List<JsonNode> accepted() {
        return List.copyOf(accepted);
    }

    /// How many chat requests got a 4xx, including those with a wrong key.
    int refused() {
        return refused.get();
    }

    /// Stops streamed replies halfway from now on.
    MockStream.Hold holdStreams() {
        hold = new MockStream.Hold();
        return hold;
    }

    @Override
    public void close() {
        hold.breakOff();
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String route =
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            Answer answer = new Answer(404, object("error", object("message", "Not Found", "code", 404)));
            if (route.equals("GET " + base + "/models")) answer = models(exchange);
            if (route.equals("POST " + base + "/chat/completions")) {
                JsonNode request = read(exchange);
                answer = chat(bearer(exchange), request);
                if (answer.status() == 200) accepted.add(request);
                else refused.incrementAndGet();
                if (answer.body() instanceof ObjectNode completion && MockStream.applies(request, completion)) {
                    MockStream.send(exchange, request, completion, hold);
                    return;
                }
            }
            byte[] body = JSON.writeValueAsBytes(answer.body());
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static JsonNode read(HttpExchange exchange) throws IOException {
        try {
            return JSON.readTree(exchange.getRequestBody());
        } catch (JsonProcessingException _) {
            return JSON.missingNode();
        }
    }

    static @Nullable String bearer(HttpExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        return header != null && header.startsWith("Bearer ") ? header.substring(7) : null;
    }

    static String query(HttpExchange exchange, String name, String fallback) {
        for (String pair : String.valueOf(exchange.getRequestURI().getQuery()).split("&"))
            if (pair.startsWith(name + "=")) return pair.substring(name.length() + 1);
        return fallback;
    }

    /// Whether a value is given but is not a number in the range.
    static boolean outside(JsonNode value, double min, double max) {
        return !value.isMissingNode()
                && !value.isNull()
                && (!value.isNumber() || value.asDouble() < min || value.asDouble() > max);
    }

    /// A JSON object from alternating names and values.
    static ObjectNode object(@Nullable Object... pairs) {
        ObjectNode node = JSON.createObjectNode();
        for (int i = 0; i < pairs.length; i += 2) node.set((String) pairs[i], JSON.valueToTree(pairs[i + 1]));
        return node;
    }

    static ObjectNode completion(String id, String model, boolean cached) {
        ObjectNode usage = object("prompt_tokens", 1200, "completion_tokens", 30, "total_tokens", 1230);
        if (cached) usage.putObject("prompt_tokens_details").put("cached_tokens", 1024);
        ObjectNode message = object("role", "assistant", "content", REPLY);
        return object(
                "id",
                id,
                "object",
                "chat.completion",
                "created",
                1760000000,
                "model",
                model,
                "choices",
                List.of(object("index", 0, "message", message, "finish_reason", "stop")),
                "usage",
                usage);
    }
}
