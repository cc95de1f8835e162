package onsite.integration.scenario;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.integration.sandbox.HttpMessage;
import org.jspecify.annotations.Nullable;

/// An HTTP response, from the program or to it, or a connection that closes instead. Immutable.
public final class Response extends Message {
    private static final HttpMessage NOTHING = new HttpMessage("", Map.of(), "");

    /// The connection closes without a response.
    public static final Response CLOSED = new Response(NOTHING, Delivery.NONE);

    /// The program is killed before it gets a response, and started again.
    public static final Response KILL = new Response(NOTHING, Delivery.NONE);

    public static final Response NOT_FOUND = error(404, "not_found", "There is nothing at this address.");
    public static final Response SERVER_ERROR = error(500, "server_error", "Something went wrong.");

    /// Small and odd, so that chunks and lines don't end together.
    private static final int CHUNK_BYTES = 23;

    private final Delivery delivery;

    private enum Delivery {
        WHOLE,
        STREAMED,
        BROKEN_OFF,
        NONE
    }

    Response(HttpMessage http) {
        this(http, Delivery.WHOLE);
    }

    private Response(HttpMessage http, Delivery delivery) {
        super(http);
        this.delivery = delivery;
    }

    /// A response with a JSON body, unless there are no fields.
    ///
    /// @param fields as in [Message#object]
    public static Response of(int status, @Nullable Object... fields) {
        return withText(
                status, JSON_TYPE, fields.length == 0 ? "" : object(fields).toString());
    }

    public static Response error(int status, String code, String message) {
        return of(status, "error", code, "message", message);
    }

    public static Response withText(int status, String contentType, String body) {
        return new Response(http("HTTP/1.1 " + status + " ", contentType, body));
    }

    public Response withHeader(String name, String value) {
        return new Response(http.withHeader(name, value), delivery);
    }

    /// Sends the body in chunks.
    public Response streamed() {
        return new Response(http, Delivery.STREAMED);
    }

    /// Sends the body in chunks, and then closes the connection without ending it. Some clients lose what they had
    /// received.
    public Response brokenOff() {
        return new Response(http, Delivery.BROKEN_OFF);
    }

    /// 0 if the connection closed.
    public int status() {
        return delivery == Delivery.NONE ? 0 : Integer.parseInt(http.startLine().split(" ", 3)[1]);
    }

    /// Whether the status is from 200 to 299.
    public boolean succeeded() {
        return status() / 100 == 2;
    }

    /// The bytes to send before closing the connection, one character for each.
    public String wire() {
        if (delivery == Delivery.WHOLE || delivery == Delivery.NONE) {
            return delivery == Delivery.WHOLE ? http.wire() : "";
        }
        var chunks = new StringBuilder();
        String body = http.body();
        for (int from = 0; from < body.length(); from += CHUNK_BYTES) {
            String chunk = body.substring(from, Math.min(body.length(), from + CHUNK_BYTES));
            chunks.append(Integer.toHexString(chunk.length()))
                    .append("\r\n")
                    .append(chunk)
                    .append("\r\n");
        }
        var headers = new TreeMap<>(http.headers());
        headers.remove("Content-Length");
        headers.put("Transfer-Encoding", "chunked");
        String end = delivery == Delivery.STREAMED ? "0\r\n\r\n" : "";
        return new HttpMessage(http.startLine(), headers, chunks + end).wire();
    }

    /// @param words in place of the body
    String summary(Optional<String> words) {
        String body = words.orElseGet(this::defaultSummary);
        return switch (delivery) {
            case NONE -> "connection closed";
            case BROKEN_OFF -> status() + " (broken off) " + body;
            case WHOLE, STREAMED -> status() + " " + body;
        };
    }

    private String defaultSummary() {
        String wait = header("Retry-After");
        if (!wait.isEmpty()) {
            return "Retry-After: " + wait;
        }
        return json().path("error").isTextual() ? field("error") : text();
    }
}
