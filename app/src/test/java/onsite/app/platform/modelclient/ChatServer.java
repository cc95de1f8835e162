package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/// A server on this machine that notes what it gets, and replies as a test tells it to. It streams a completion if
/// the request asks for that, except for the check.
public final class ChatServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    public record Request(String path, String authorization, JsonNode body) {
        /// All messages.
        public String text() {
            return String.join("\n", body.findValuesAsText("content"));
        }
    }

    /// @param retryAfter in seconds
    public record Response(int status, String body, int retryAfter) {
        public Response(int status, String body) {
            this(status, body, 0);
        }
    }

    public interface Behavior {
        Response to(Request request) throws IOException, InterruptedException;
    }

    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final List<Request> checks = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Behavior behavior = ChatServer::passingTheTest;
    private volatile Behavior aboutModels = _ -> new Response(404, "{}");
    private volatile Behavior aboutCheck = _ -> new Response(401, "{}");
    private volatile MockStream.Hold hold = MockStream.Hold.released();
    private volatile boolean streams = true;

    public ChatServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    public static Response saying(String text) {
        var body = JSON.createObjectNode();
        body.putArray("choices").addObject().putObject("message").put("content", text);
        return new Response(200, body.toString());
    }

    /// Calls a tool without arguments, and says nothing.
    public static Response calling(String tool) {
        return responding("data: {'choices':[{'delta':{'tool_calls':[{'index':0,'id':'call_1','type':'function',"
                + "'function':{'name':'" + tool + "','arguments':'{}'}}]},'finish_reason':'tool_calls'}]}\n\n");
    }

    /// An interviewer's reply if it keeps quiet.
    public static Response silent() {
        return saying("(silent)");
    }

    /// Calls the tool of Setup's connection test, and otherwise says "Why?".
    public static Response passingTheTest(Request request) {
        String tool = request.body().at("/tools/0/function/name").asText();
        if (!tool.equals("run_sample_tests") || request.body().findValue("tool_call_id") != null) {
            return saying("Why?");
        }
        return calling(tool);
    }

    /// @param json the whole response, with single quotes
    static Response responding(String json) {
        return new Response(200, json.replace('\'', '"'));
    }

    public void behave(Behavior how) {
        behavior = how;
    }

    /// Gives these replies in turn, and is [#silent] after them.
    public void script(Response... replies) {
        var left = new ConcurrentLinkedQueue<>(List.of(replies));
        behave(_ -> Objects.requireNonNullElse(left.poll(), silent()));
    }

    /// Replies to Ollama's `/api/tags` and `/api/show`, which aren't among the [#requests].
    public void describeModels(Behavior how) {
        aboutModels = how;
    }

    /// Replies to the model's check, which is among the [#checks] and not the [#requests]. Until a test calls this,
    /// the server refuses the check, so the model has no result.
    public void answerCheck(Behavior how) {
        aboutCheck = how;
    }

    /// Passes any check that it gets from now on.
    public void passCheck() {
        answerCheck(request -> saying(CheckAnswers.correct(request.text())));
    }

    /// Fails any check that it gets from now on, by saying yes to everybody.
    public void failCheck() {
        answerCheck(request -> saying(CheckAnswers.alwaysYes(request.text())));
    }

    /// Connects it in Setup as `tiny`, and has it pass the check.
    public void connect(ApiClient api, String key) throws Exception {
        passCheck();
        choose(api, Map.of("model", "tiny", "key", key));
        assertThat(checkResult(api)).startsWith("Passed");
    }

    /// Has a group's administrator start the check, and passes it.
    public void passGroupCheck(ApiClient admin) throws Exception {
        passCheck();
        admin.form("/language-model/check", Map.of());
        assertThat(checkResult(admin, "/language-model/check", "/language-model"))
                .startsWith("Passed");
    }

    /// Chooses one of its models in Setup. Forgets the request that tests the connection, and waits for the check.
    public void choose(ApiClient api, String model) throws Exception {
        choose(api, Map.of("model", model));
    }

    /// @param fields of the form; without an address, it gets this server's
    public void choose(ApiClient api, Map<String, String> fields) throws Exception {
        var form = new HashMap<>(fields);
        form.putIfAbsent("address", address());
        Behavior before = behavior;
        int earlier = requests.size();
        behave(ChatServer::passingTheTest);
        assertThat(api.form("/setup/language-model", form).body()).contains("It works");
        behave(before);
        requests.subList(earlier, requests.size()).clear();
        checkResult(api);
    }

    /// Waits for the check to end, and returns what Setup says about it.
    public static String checkResult(ApiClient api) throws Exception {
        return checkResult(api, "/setup/language-model/check", "/setup");
    }

    private static String checkResult(ApiClient api, String check, String page) throws Exception {
        Document shown;
        do {
            api.form(check + "/wait", Map.of());
            shown = Jsoup.parse(api.get(page).body());
        } while (!shown.select("#model-check [data-soon]").isEmpty());
        return shown.select("#check-result, #model-check .notice").text();
    }

    /// Stops streamed replies halfway from now on, except those to the check.
    public MockStream.Hold holdStreams() {
        hold = new MockStream.Hold();
        return hold;
    }

    /// Replies in one piece, even if a request asks for a stream.
    public void neverStream() {
        streams = false;
    }

    /// Accepts requests, and never replies.
    public void hang() {
        behave(_ -> {
            closed.await();
            return saying("Too late?");
        });
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
    }

    public List<Request> requests() {
        return requests;
    }

    public List<Request> checks() {
        return checks;
    }

    private Response respond(Request request) throws IOException, InterruptedException {
        if (request.path().matches(".*/api/(tags|show)")) {
            return aboutModels.to(request);
        }
        if (CheckAnswers.isCheck(request.text())) {
            checks.add(request);
            return aboutCheck.to(request);
        }
        requests.add(request);
        return behavior.to(request);
    }

    private static JsonNode json(Response response) {
        try {
            return JSON.readTree(response.body());
        } catch (IOException _) {
            return JSON.missingNode();
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = new Request(
                    exchange.getRequestURI().getPath(),
                    Stream.of("Authorization", "x-api-key", "x-goog-api-key")
                            .flatMap(name -> exchange.getRequestHeaders().getOrDefault(name, List.of()).stream())
                            .findFirst()
                            .orElse(""),
                    JSON.readTree(exchange.getRequestBody()));
            Response response = respond(request);
            if (streams
                    && !CheckAnswers.isCheck(request.text())
                    && response.status() == 200
                    && json(response) instanceof ObjectNode completion
                    && MockStream.applies(request.body(), completion)) {
                boolean isCheck = CheckAnswers.isCheck(request.text());
                MockStream.send(exchange, request.body(), completion, isCheck ? MockStream.Hold.released() : hold);
                return;
            }
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Location", address() + "/elsewhere");
            exchange.getResponseHeaders().add("Retry-After", String.valueOf(response.retryAfter()));
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        hold.breakOff();
        server.stop(0);
    }
}
