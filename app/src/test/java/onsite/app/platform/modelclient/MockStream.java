package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/// Sends a completion in small pieces, as server-sent events or as Ollama's lines. Pieces end in the middle of words.
public final class MockStream {
    private static final int PIECE_LENGTH = 5;

    private MockStream() {}

    /// Stops streams after half of their text, until the test says how they go on. That then applies to later ones,
    /// too.
    public static final class Hold {
        private enum Ending {
            FINISH,
            BREAK_OFF,
            ERROR
        }

        private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
        private final CompletableFuture<Ending> ending = new CompletableFuture<>();

        static Hold released() {
            var hold = new Hold();
            hold.release();
            return hold;
        }

        /// Blocks until the server has sent the first half. The client may not have read it yet.
        public void awaitHalf() {
            reached.join();
        }

        public void release() {
            ending.complete(Ending.FINISH);
        }

        /// Ends the response without a finish.
        public void breakOff() {
            ending.complete(Ending.BREAK_OFF);
        }

        /// Ends the response with the error "The model crashed."
        public void fail() {
            ending.complete(Ending.ERROR);
        }
    }

    /// Whether the request asks for a stream, and the response is a completion.
    static boolean applies(JsonNode request, JsonNode response) {
        return request.path("stream").asBoolean()
                && (response.has("done") || response.at("/choices/0/message").isObject());
    }

    static void send(HttpExchange exchange, JsonNode request, ObjectNode completion, Hold hold) throws IOException {
        boolean isOllama = completion.has("done");
        exchange.getResponseHeaders().set("Content-Type", isOllama ? "application/x-ndjson" : "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        OutputStream out = exchange.getResponseBody();
        int[] text = completion.findPath("content").asText().codePoints().toArray();
        sendText(out, isOllama, text, 0, text.length / 2);
        hold.reached.complete(true);
        switch (hold.ending.join()) {
            case FINISH -> {
                sendText(out, isOllama, text, text.length / 2, text.length);
                finish(out, request, completion.deepCopy());
            }
            case ERROR -> {
                String reason = "The model crashed.";
                write(
                        out,
                        isOllama,
                        HostedProviderMock.object(
                                "error", isOllama ? reason : HostedProviderMock.object("message", reason)));
            }
            case BREAK_OFF -> {}
        }
    }

    private static void sendText(OutputStream out, boolean isOllama, int[] text, int from, int to) throws IOException {
        for (int i = from; i < to; i += PIECE_LENGTH) {
            ObjectNode chunk = HostedProviderMock.object();
            ObjectNode message = isOllama
                    ? chunk.put("done", false).putObject("message")
                    : chunk.putNull("usage")
                            .putArray("choices")
                            .addObject()
                            .putNull("finish_reason")
                            .putObject("delta");
            message.put("content", new String(text, i, Math.min(PIECE_LENGTH, to - i)));
            write(out, isOllama, chunk);
        }
    }

    private static void finish(OutputStream out, JsonNode request, ObjectNode last) throws IOException {
        if (last.has("done")) {
            last.putObject("message").put("content", "");
            write(out, true, last);
            return;
        }
        JsonNode usage = last.remove("usage");
        String reason = last.at("/choices/0/finish_reason").asText("stop");
        last.putArray("choices").addObject().put("finish_reason", reason).putObject("delta");
        write(out, false, last);
        if (usage != null && request.at("/stream_options/include_usage").asBoolean()) {
            last.putArray("choices");
            write(out, false, last.set("usage", usage));
        }
        write(out, false, "[DONE]");
    }

    private static void write(OutputStream out, boolean isOllama, Object chunk) throws IOException {
        out.write((isOllama ? chunk + "\n" : "data: " + chunk + "\n\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
