package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A language model on this machine that passes the check, and otherwise replies what and when a test tells it to.
final class ScriptedModel implements AutoCloseable {
    /// In each request for a debrief or to the coach, and in none to the interviewer.
    static final String ABOUT_A_ROUND = "## The bar";

    private static final String SILENCE = "(silent)";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern END = Pattern.compile("`(End: \\w+)`\\s*\\z");

    private static final String CONNECTION_TEST_CALL = """
            {"choices":[{"message":{"tool_calls":[{"id":"1","function":{"name":"run_sample_tests"}}]}}]}""";

    /// The model streams the beginning at once, and then waits for the test.
    record Reply(String cue, String beginning, CompletableFuture<String> rest, CompletableFuture<String> request) {

        void finish(String text) {
            rest.complete(text);
        }

        void finish() {
            finish("");
        }
    }

    private final HttpServer server;
    private final List<Reply> replies = new CopyOnWriteArrayList<>();

    ScriptedModel() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/v1/chat/completions", this::handle);
        server.start();
    }

    /// Chooses it in Setup, and waits until it has passed the check.
    void connect(Visit visit, String name) {
        Page page = visit.open("/setup#language-model").page();
        page.locator("#provider").selectOption("other");
        page.locator("#address").fill("http://127.0.0.1:" + server.getAddress().getPort());
        visit.button("List its models").click();
        page.locator("#model").fill(name);
        page.locator("#model").press("Enter");
        assertThat(page.locator("#tested")).containsText("It works");
        assertThat(page.locator("#check-result b")).hasText("Passed.");
    }

    /// Scripts one reply, to the next request that contains the cue. A debrief gets its `End:` line by itself.
    Reply on(String cue, String beginning) {
        var reply = new Reply(cue, beginning, new CompletableFuture<>(), new CompletableFuture<>());
        replies.add(reply);
        return reply;
    }

    /// The `Check:` line. Recognizes the check's three sound rounds by their words.
    static String check(String request) {
        return Stream.of(request.split("### Short round"))
                .skip(1)
                .map(round -> Stream.of("outbox", "has_pair", "invoice").anyMatch(round::contains) ? "yes" : "no")
                .collect(Collectors.joining(", ", "Check: ", ""));
    }

    /// The `End:` line that the request asks for; may be empty.
    static String end(String request) {
        Matcher end = END.matcher(request);
        return end.find() ? "\n" + end.group(1) : "";
    }

    private Reply replyTo(String request) {
        for (Reply reply : replies) {
            if (request.contains(reply.cue()) && reply.request().complete(request)) {
                return reply;
            }
        }
        String text = request.contains("### Short round") ? check(request) : unscripted(request);
        return new Reply("", text, CompletableFuture.completedFuture(""), CompletableFuture.completedFuture(request));
    }

    /// An interviewer keeps quiet.
    private static String unscripted(String request) {
        return request.contains(SILENCE) ? SILENCE : "{}";
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode body = JSON.readTree(exchange.getRequestBody());
            String request = String.join("\n", body.findValuesAsText("content"));
            Reply reply = replyTo(request);
            OutputStream out = exchange.getResponseBody();
            if (body.at("/tools/0/function/name").asText().equals("run_sample_tests")
                    && body.findValue("tool_call_id") == null) {
                exchange.sendResponseHeaders(200, 0);
                out.write(CONNECTION_TEST_CALL.getBytes(StandardCharsets.UTF_8));
            } else if (body.path("stream").asBoolean()) {
                exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
                exchange.sendResponseHeaders(200, 0);
                send(out, completion("delta", reply.beginning(), false));
                send(out, completion("delta", reply.rest().join() + end(request), true));
                send(out, "[DONE]");
            } else {
                String text = reply.beginning() + reply.rest().join() + end(request);
                exchange.sendResponseHeaders(200, 0);
                out.write(completion("message", text, true).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static String completion(String field, String text, boolean isLast) {
        ObjectNode completion = JSON.createObjectNode();
        ObjectNode choice = completion.putArray("choices").addObject();
        choice.putObject(field).put("content", text);
        if (isLast) {
            choice.put("finish_reason", "stop");
        }
        return completion.toString();
    }

    private static void send(OutputStream out, String event) throws IOException {
        out.write(("data: " + event + "\n\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    @Override
    public void close() {
        replies.forEach(Reply::finish);
        server.stop(0);
    }
}
