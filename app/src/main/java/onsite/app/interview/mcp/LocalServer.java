package onsite.app.interview.mcp;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.terminal.BadInputException;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.web.AccessToken;

/// Sends requests to the server that uses this data folder. It looks the server up each time, because an app keeps
/// `onsite mcp` running while Onsite restarts. Every method throws [BadInputException] with a sentence for the
/// assistant.
final class LocalServer {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final DataFolder home;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    LocalServer(DataFolder home) {
        this.home = home;
    }

    String get(String path) {
        return send(request(path)).body();
    }

    /// Doesn't follow a redirect.
    HttpResponse<String> post(String path, Map<String, String> form) {
        String body = form.entrySet().stream()
                .map(field -> encode(field.getKey()) + "=" + encode(field.getValue()))
                .collect(Collectors.joining("&"));
        return send(request(path)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(body)));
    }

    String postJson(String path, Map<String, Object> body) {
        return send(request(path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(RecordJson.write(body))))
                .body();
    }

    /// A text field of a JSON object; empty if there is none.
    static String field(String json, String name) {
        try {
            return Json.MAPPER.readTree(json).path(name).asText("");
        } catch (IOException e) {
            return "";
        }
    }

    /// A JSON object with only these fields.
    static String only(String json, List<String> names) {
        try {
            return Json.MAPPER.readValue(json, ObjectNode.class).retain(names).toString();
        } catch (IOException e) {
            throw new BadInputException("Onsite's reply was damaged. Try again.", e);
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private HttpRequest.Builder request(String path) {
        RunningServerInfo server = RunningServerInfo.any(home)
                .orElseThrow(() -> new BadInputException("Onsite isn't running with the data in " + home.directory()
                        + ". Ask the candidate to start it with ./onsite."));
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .timeout(PATIENCE);
        AccessToken.read(home).ifPresent(token -> request.header("Authorization", token.authorization()));
        return request;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 400) {
                String detail = field(response.body(), "detail");
                throw new BadInputException(
                        detail.isEmpty() ? "Onsite returned status " + response.statusCode() + "." : detail);
            }
            return response;
        } catch (IOException e) {
            throw new BadInputException("Onsite didn't reply. Ask the candidate whether it's still running.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BadInputException("The call was canceled.", e);
        }
    }
}
