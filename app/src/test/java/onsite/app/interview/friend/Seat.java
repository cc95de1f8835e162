package onsite.app.interview.friend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import onsite.app.ApiClient;
import org.jspecify.annotations.Nullable;

/// One of the two in a round with a friend, over HTTP.
///
/// @param path of their page
public record Seat(ApiClient api, String path) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    /// Ines makes a link.
    public static Seat host(ApiClient api, String... fields) throws Exception {
        Map<String, String> form = fields(fields);
        form.put("name", "Ines");
        HttpResponse<String> made = api.form("/together", form);
        assertThat(made.statusCode()).as(made.body()).isEqualTo(303);
        return new Seat(api, URI.create(header(made, "Location")).getPath());
    }

    /// The same link for somebody without an account or a cookie.
    Seat stranger(String server) {
        return new Seat(new ApiClient(server), "/r/" + path.substring(path.lastIndexOf('/') + 1));
    }

    /// Jonas presses Start.
    public Seat friend(String server) throws Exception {
        Seat stranger = stranger(server);
        HttpResponse<String> seated = stranger.post("", "name", "Jonas");
        assertThat(seated.statusCode()).as(seated.body()).isEqualTo(303);
        String cookie = header(seated, "Set-Cookie").split(";", 2)[0];
        return new Seat(new ApiClient(server, Map.of("Cookie", cookie)), stranger.path);
    }

    public Seat at(String server) {
        return new Seat(new ApiClient(server, api.headers()), path);
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }

    private static Map<String, String> fields(String... namesAndValues) {
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }

    HttpResponse<String> get() throws Exception {
        return api.get(path);
    }

    String page() throws Exception {
        HttpResponse<String> page = get();
        assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
        return page.body();
    }

    public HttpResponse<String> post(String action, String... fields) throws Exception {
        return api.form(path + action, fields(fields));
    }

    void does(String action, String... fields) throws Exception {
        HttpResponse<String> done = post(action, fields);
        assertThat(done.statusCode()).as(done.body()).isEqualTo(303);
    }

    public Line connect() {
        var line = new Line();
        WebSocket.Builder builder = CLIENT.newWebSocketBuilder();
        api.headers().forEach(builder::header);
        URI address = URI.create(api.address().replace("http", "ws") + path + "/live");
        line.socket = builder.buildAsync(address, line).join();
        return line;
    }

    /// Their WebSocket.
    public static final class Line implements WebSocket.Listener, AutoCloseable {
        /// Every message that [#await] has come across.
        final List<String> heard = new ArrayList<>();

        private final BlockingQueue<String> coming = new LinkedBlockingQueue<>();
        private final StringBuilder part = new StringBuilder();
        private @Nullable WebSocket socket;

        /// False for a browser that has stopped reading.
        volatile boolean reads = true;

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            part.append(data);
            if (last) {
                coming.add(part.toString());
                part.setLength(0);
            }
            if (reads) {
                from.request(1);
            }
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            coming.add(JSON.createObjectNode()
                    .put("type", "closed")
                    .put("why", reason)
                    .toString());
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            var _ = onClose(from, WebSocket.NORMAL_CLOSURE, error.toString());
        }

        /// @param json with single quotes
        Line send(String json) {
            sendText(json.replace('\'', '"'));
            return this;
        }

        /// Does nothing if the server has hung up.
        synchronized void sayStillThere() {
            if (socket != null) {
                socket.sendText("", true).exceptionally(_ -> socket).join();
            }
        }

        private synchronized void sendText(String text) {
            if (socket != null) {
                socket.sendText(text, true).join();
            }
        }

        /// Replaces a whole text, and waits until the database has it.
        void write(String name, String text) throws Exception {
            JsonNode edits = send("{'text': '" + name + "', 'since': 0}").await("edits");
            String now = "";
            for (JsonNode edit : edits.path("edits")) {
                now = TextChangeSet.of(edit.path("changes")).apply(now);
            }
            var push = JSON.createObjectNode().put("text", name).put("id", "written");
            var part = push.put("n", edits.path("edits").size())
                    .putArray("changes")
                    .addArray();
            List.of(text.split("\n", -1)).forEach(part.add(now.length())::add);
            sendText(push.toString());
            await("edits");
        }

        public JsonNode await(String type) throws Exception {
            return await(type, _ -> true);
        }

        JsonNode await(String type, Predicate<JsonNode> suits) throws Exception {
            while (true) {
                heard.add(coming.take());
                JsonNode message = JSON.readTree(heard.getLast());
                String its = message.path("type").asText();
                if (its.equals(type) && suits.test(message)) {
                    return message;
                }
                assertThat(its).as(heard.getLast()).isNotEqualTo("refused");
                if (its.equals("alive")) {
                    sayStillThere();
                }
            }
        }

        @Override
        public void close() {
            if (socket != null) {
                socket.abort();
            }
        }
    }
}
