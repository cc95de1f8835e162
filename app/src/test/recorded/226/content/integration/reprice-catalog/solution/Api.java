import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class Api {
    static final int ROWS_MAX = 10;

    private final HttpClient client = HttpClient.newHttpClient();

    List<Product> listProducts() throws IOException, InterruptedException {
        var products = new ArrayList<Product>();
        Optional<String> path = Optional.of("/v1/products");
        while (path.isPresent()) {
            HttpResponse<String> page = send(request(path.get()));
            body(page).get("data").list().forEach(item -> products.add(Product.parse(item)));
            path = page.headers().firstValue("Link").map(link -> link.split("[<>]")[1]);
        }
        return products;
    }

    /** Returns empty if the product was deleted. */
    Optional<Product> read(String id) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request("/v1/products/" + id));
        if (response.statusCode() == 404) {
            return Optional.empty();
        }
        return Optional.of(Product.parse(body(response).get("data")));
    }

    /** Returns the status of each row. */
    List<Integer> save(List<Map<String, Object>> rows) throws IOException, InterruptedException {
        var request =
                request("/v1/bulk")
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(Json.write(Map.of("rows", rows))));
        List<Json> results = body(send(request)).get("results").list();
        return results.stream().map(result -> result.get("status").asInt()).toList();
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(System.getenv("API_URL") + path))
                .timeout(Duration.ofSeconds(30));
    }

    private HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static Json body(HttpResponse<String> response) throws IOException {
        if (response.statusCode() != 200) {
            throw new IOException("Larkspur answered " + response.statusCode());
        }
        return Json.parse(response.body());
    }
}
