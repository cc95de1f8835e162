import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** Calls Tamarack. */
class Api {
    private final HttpClient client = HttpClient.newHttpClient();

    Json get(String path) throws IOException, InterruptedException {
        return parse(send(request(path)));
    }

    Json post(String path, Map<String, ?> body) throws IOException, InterruptedException {
        var request = request(path).header("Content-Type", "application/json");
        return parse(send(request.POST(BodyPublishers.ofString(Json.write(body)))));
    }

    /** Empty unless Tamarack has the whole file. */
    Optional<Json> status(String name) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request("/v1/files/" + name));
        return response.statusCode() == 404 ? Optional.empty() : Optional.of(parse(response));
    }

    /** Returns false after a failure that's worth another attempt. Some bytes may have arrived. */
    boolean put(String path, byte[] body) throws InterruptedException {
        var request = request(path).header("Content-SHA256", sha256(body));
        try {
            HttpResponse<String> response = send(request.PUT(BodyPublishers.ofByteArray(body)));
            if (response.statusCode() == 422 || response.statusCode() >= 500) {
                return false;
            }
            parse(response);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(System.getenv("API_URL") + path))
                .timeout(Duration.ofSeconds(30));
    }

    private HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static Json parse(HttpResponse<String> response) {
        if (response.statusCode() >= 400) {
            throw new IllegalStateException("Tamarack answered " + response.body());
        }
        return Json.parse(response.body());
    }

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
