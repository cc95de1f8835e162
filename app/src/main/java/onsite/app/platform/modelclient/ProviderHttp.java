package onsite.app.platform.modelclient;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import onsite.app.platform.web.OutboundHttp;

/// Sends one HTTP request to a model's server. It never follows a redirect, so a key only goes to the address that was
/// entered.
final class ProviderHttp {

    private static final int RESPONSE_BYTES_MAX = 4 << 20;

    /// A stream wraps each token in a few hundred bytes.
    private static final int STREAM_BYTES_MAX = 64 << 20;

    private ProviderHttp() {}

    /// @param body empty for a GET
    /// @param deadline as in [System#nanoTime]
    /// @throws SocketTimeoutException at the deadline
    static ProviderResponse send(URI address, Map<String, String> headers, byte[] body, long deadline)
            throws IOException {
        return send(address, headers, body, deadline, _ -> false);
    }

    /// @param stream gets each line of a successful response as it arrives. The result's body only has the lines for
    ///     which it returned false
    static ProviderResponse send(
            URI address, Map<String, String> headers, byte[] body, long deadline, Predicate<String> stream)
            throws IOException {
        HttpURLConnection connection = OutboundHttp.open(address, Duration.ofNanos(deadline - System.nanoTime()));
        try {
            headers.forEach(connection::setRequestProperty);
            if (body.length > 0) {
                connection.setDoOutput(true);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(body);
                }
            }
            return read(connection, deadline, stream);
        } finally {
            connection.disconnect(); // hangs up, so that the server can stop computing
        }
    }

    /// @param contentType empty for a GET
    static Map<String, String> headers(LlmEndpoint server, String contentType) {
        var headers = new HashMap<>(Map.of(
                "Content-Type", contentType, "Authorization", server.key().isEmpty() ? "" : "Bearer " + server.key()));
        headers.values().removeIf(String::isEmpty);
        return headers;
    }

    private static ProviderResponse read(HttpURLConnection connection, long deadline, Predicate<String> stream)
            throws IOException {
        int status = connection.getResponseCode();
        Predicate<String> takes = status == 200 ? stream : _ -> false;
        var body = new ByteArrayOutputStream();
        var line = new ByteArrayOutputStream();
        long total = 0;
        try (InputStream in = status < 400
                ? connection.getInputStream()
                : Objects.requireNonNullElseGet(connection.getErrorStream(), InputStream::nullInputStream)) {
            var buffer = new byte[8192];
            // Some servers send spaces while the model works, so no single read times out.
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    line.write(buffer[i]);
                    if (buffer[i] == '\n') {
                        endLine(line, takes, body);
                    }
                }
                total += count;
                if (deadline - System.nanoTime() < 0) {
                    throw new SocketTimeoutException();
                }
                if (body.size() + line.size() > RESPONSE_BYTES_MAX || total > STREAM_BYTES_MAX) {
                    throw new IOException("the response is too large");
                }
            }
        }
        endLine(line, takes, body);
        return new ProviderResponse(status, headers(connection), body.toString(StandardCharsets.UTF_8));
    }

    private static void endLine(ByteArrayOutputStream line, Predicate<String> stream, ByteArrayOutputStream body) {
        if (!stream.test(line.toString(StandardCharsets.UTF_8))) {
            body.writeBytes(line.toByteArray());
        }
        line.reset();
    }

    private static Map<String, String> headers(HttpURLConnection connection) {
        Map<String, String> headers = new HashMap<>();
        connection.getHeaderFields().forEach((name, values) -> {
            if (name != null) { // the status line has none
                headers.put(name.toLowerCase(Locale.ROOT), values.getFirst());
            }
        });
        return headers;
    }
}
