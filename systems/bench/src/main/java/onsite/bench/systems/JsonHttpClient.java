package onsite.bench.systems;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/// A JSON-over-HTTP client.
final class JsonHttpClient {
    static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI address;

    JsonHttpClient(int port) {
        address = URI.create("http://127.0.0.1:" + port);
    }

    /// @throws IOException if the request didn't succeed
    JsonNode get(String path) throws IOException, InterruptedException {
        return JSON.readTree(send("GET", path, new byte[0]).body());
    }

    /// @throws IOException if the request didn't succeed
    JsonNode json(String method, String path, Object body) throws IOException, InterruptedException {
        return JSON.readTree(send(method, path, JSON.writeValueAsBytes(body)).body());
    }

    /// @throws IOException if the request didn't succeed
    HttpResponse<byte[]> send(String method, String path, byte[] body) throws IOException, InterruptedException {
        var response = exchange(method, path, body);
        if (response.statusCode() >= 300) {
            throw new IOException(method + " " + path + ": HTTP " + response.statusCode());
        }
        return response;
    }

    int status(String path) throws IOException, InterruptedException {
        return exchange("GET", path, new byte[0]).statusCode();
    }

    private HttpResponse<byte[]> exchange(String method, String path, byte[] body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(address.resolve(path))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .timeout(Duration.ofSeconds(10))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
    }
}
