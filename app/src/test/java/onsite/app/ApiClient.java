package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/// Speaks to the API of a running server, and reads what it answers.
///
/// @param address of the server, without a slash at its end
/// @param headers say who asks
public record ApiClient(String address, Map<String, String> headers) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    /// Right for `two-sum`, in Python.
    public static final String SOLUTION = """
            class Solution:
                def two_sum(self, nums, target):
                    seen = {}
                    for i, n in enumerate(nums):
                        if target - n in seen:
                            return [seen[target - n], i]
                        seen[n] = i
            """;

    public ApiClient(String address) {
        this(address, Map.of());
    }

    public ApiClient(Server server) {
        this(server.address(), Map.of("Authorization", server.token().authorization()));
    }

    /// A request from a page that has just been opened, so that no form counts as a double click.
    public HttpRequest.Builder to(String path) {
        var request = HttpRequest.newBuilder(URI.create(address + path)).header("Onsite-Page-Age", "0");
        headers.forEach(request::setHeader);
        return request;
    }

    public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    public HttpResponse<String> get(String path) throws Exception {
        return send(to(path));
    }

    public HttpResponse<String> post(String path, String body) throws Exception {
        return send(to(path).POST(BodyPublishers.ofString(body)).header("Content-Type", "application/json"));
    }

    public HttpResponse<String> put(String path, String body) throws Exception {
        return send(to(path).PUT(BodyPublishers.ofString(body)).header("Content-Type", "application/json"));
    }

    /// Sends what a browser sends for a form.
    /// Previews a table of applications, and adds it unless a line is unclear.
    public HttpResponse<String> importApplications(Map<String, String> fields) throws Exception {
        HttpResponse<String> preview = form("/applications/import", fields);
        if (preview.statusCode() != 200) {
            return preview;
        }
        var confirmed = new HashMap<>(fields);
        confirmed.put("add", Jsoup.parse(preview.body()).select("[name=add]").val());
        return form("/applications/import", confirmed);
    }

    public HttpResponse<String> form(String path, Map<String, String> fields) throws Exception {
        String body = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return send(to(path).POST(BodyPublishers.ofString(body))
                .header("Content-Type", "application/x-www-form-urlencoded"));
    }

    /// Posts a form of the conversation, such as `/ask`, from the room of an exercise with a page of its own.
    public HttpResponse<String> talk(String room, String action, Map<String, String> fields) throws Exception {
        Element talk = Jsoup.parse(get(room).body()).expectFirst("#talk[data-round]");
        Map<String, String> all = new HashMap<>(fields);
        all.put("item", talk.attr("data-item"));
        return form(talk.attr("data-round") + action, all);
    }

    /// The answer as its lines arrive.
    public HttpResponse<Stream<String>> lines(String path) throws Exception {
        return CLIENT.send(to(path).build(), BodyHandlers.ofLines());
    }

    public static String body(String problem, String language, String source) {
        return JSON.createObjectNode()
                .put("problem", problem)
                .put("language", language)
                .put("source", source)
                .toString();
    }

    public static JsonNode json(HttpResponse<String> response) throws IOException {
        return JSON.readTree(response.body());
    }

    public static void assertProblem(HttpResponse<String> response, int status, String detail) throws IOException {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type").orElse("")).startsWith("application/problem+json");
        JsonNode problem = json(response);
        assertThat(problem.get("status").intValue()).isEqualTo(status);
        assertThat(problem.get("title").textValue()).isNotBlank();
        assertThat(problem.get("detail").textValue()).contains(detail);
        assertThat(problem.get("instance").textValue()).startsWith("/");
    }
}
