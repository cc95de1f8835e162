package onsite.app.platform.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.web.AccessToken;

/// Sends requests to the server that uses a data folder. The public methods follow no redirect, and throw
/// [BadInputException] with the server's own sentence if it refuses.
///
/// @param server asked for each request, because an app keeps `onsite mcp` running while Onsite restarts
public record LocalServerClient(DataFolder home, Supplier<RunningServerInfo> server) {
    private static final int CONNECT_MILLIS_MAX = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /// @param location empty unless it's a redirect
    public record Response(String body, String location) {
        /// A text field of a JSON object; empty if there is none.
        public String field(String name) {
            try {
                return Json.MAPPER.readTree(body).path(name).asText("");
            } catch (IOException _) {
                return "";
            }
        }
    }

    public String url(String path) {
        return "http://127.0.0.1:" + server.get().port() + path;
    }

    public Response get(String path) {
        return send(path, "", "");
    }

    public Response post(String path, Map<String, String> form) {
        String fields = form.entrySet().stream()
                .map(field -> encode(field.getKey()) + "=" + encode(field.getValue()))
                .collect(Collectors.joining("&"));
        return send(path, "application/x-www-form-urlencoded", fields);
    }

    public Response postJson(String path, Object body) {
        return send(path, "application/json", RecordJson.write(body));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private Response send(String path, String type, String body) {
        try {
            HttpURLConnection connection = open(path, type, body.getBytes(StandardCharsets.UTF_8), PATIENCE);
            int status = connection.getResponseCode();
            boolean refused = status >= HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream in = refused ? connection.getErrorStream() : connection.getInputStream()) {
                var response = new Response(
                        in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8),
                        Objects.requireNonNullElse(connection.getHeaderField("Location"), ""));
                if (refused) {
                    String detail = response.field("detail");
                    throw new BadInputException(detail.isEmpty() ? "Onsite returned status " + status + "." : detail);
                }
                return response;
            }
        } catch (IOException e) {
            throw new BadInputException("Onsite's server didn't reply. Check whether it's still running.", e);
        }
    }

    /// Sends the request, and loads no library.
    ///
    /// @param type of the body; empty for a GET
    HttpURLConnection open(String path, String type, byte[] body, Duration silenceMax) throws IOException {
        var connection = (HttpURLConnection) URI.create(url(path)).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(CONNECT_MILLIS_MAX);
        connection.setReadTimeout((int) silenceMax.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Connection", "close");
        AccessToken.read(home)
                .ifPresent(token -> connection.setRequestProperty("Authorization", token.authorization()));
        if (!type.isEmpty()) {
            connection.setRequestProperty("Content-Type", type);
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(body.length); // or Java may send it twice
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        return connection;
    }
}
