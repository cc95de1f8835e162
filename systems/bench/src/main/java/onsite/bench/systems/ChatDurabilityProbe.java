package onsite.bench.systems;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Messages in a conversation. After the crash, a new client asks for all of them.
final class ChatDurabilityProbe implements DurabilityProbe {
    private static final int PATIENCE_SECONDS = 2;

    private final HttpClient http = HttpClient.newHttpClient();
    private final URI address;
    private final String conversation;
    private final BlockingQueue<JsonNode> frames = new LinkedBlockingQueue<>();
    private Optional<WebSocket> socket = Optional.empty();
    private int written;

    ChatDurabilityProbe(JsonHttpClient api, int port) throws IOException, InterruptedException {
        address = URI.create("ws://127.0.0.1:" + port + "/chat?user=writer");
        var members = Map.of("members", List.of("writer", "reader"));
        conversation = api.json("POST", "/conversations", members).get("id").asText();
    }

    @Override
    public String write() throws IOException, InterruptedException {
        String id = String.valueOf(written++);
        send(Map.of("type", "send", "conversation", conversation, "clientId", id, "text", "Hello!"));
        JsonNode frame = nextFrame();
        while (!frame.path("type").asText().equals("accepted")
                || !frame.path("clientId").asText().equals(id)) {
            frame = nextFrame();
        }
        return frame.get("seq").asText();
    }

    @Override
    public boolean has(String seq) throws IOException, InterruptedException {
        return lost(List.of(seq)) == 0;
    }

    @Override
    public long lost(List<String> seqs) throws IOException, InterruptedException {
        hangUp();
        var missing = new HashSet<>(seqs);
        send(Map.of("type", "resume", "conversation", conversation, "seq", 0));
        try {
            while (!missing.isEmpty()) {
                missing.remove(nextFrame().path("seq").asText());
            }
        } catch (IOException e) {
            // No more messages.
        }
        return missing.size();
    }

    private void send(Map<String, ?> frame) throws IOException {
        try {
            WebSocket open = socket.orElseGet(() ->
                    http.newWebSocketBuilder().buildAsync(address, new Inbox()).join());
            socket = Optional.of(open);
            open.sendText(JsonHttpClient.JSON.writeValueAsString(frame), true).join();
        } catch (CompletionException e) {
            hangUp();
            throw new IOException(e);
        }
    }

    private JsonNode nextFrame() throws IOException, InterruptedException {
        JsonNode frame = frames.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (frame == null) {
            hangUp();
            throw new IOException("The server doesn't say anything.");
        }
        if (frame.has("error")) {
            hangUp();
            throw new IOException(frame.get("error").asText());
        }
        return frame;
    }

    private void hangUp() {
        socket.ifPresent(WebSocket::abort);
        socket = Optional.empty();
        frames.clear();
    }

    @Override
    public void close() {
        hangUp();
    }

    private final class Inbox implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                try {
                    frames.add(JsonHttpClient.JSON.readTree(text.toString()));
                } catch (IOException e) {
                    throw new IllegalStateException("not JSON: " + text, e);
                }
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }
}
