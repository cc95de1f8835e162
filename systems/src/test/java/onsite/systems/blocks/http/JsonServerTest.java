package onsite.systems.blocks.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import onsite.systems.blocks.resilience.Unavailable;
import org.junit.jupiter.api.Test;

class JsonServerTest {
    @Test
    void callersAlwaysGetASentence() throws Exception {
        var server = JsonServer.start(
                0,
                routes -> routes.get("/broken", _ -> {
                    throw new IllegalStateException("no database");
                }));
        try (var http = HttpClient.newHttpClient()) {
            for (String path : new String[] {"/broken", "/unknown"}) {
                var address = URI.create("http://127.0.0.1:" + server.port() + path);
                var response = http.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode()).isEqualTo(path.equals("/broken") ? 500 : 404);
                assertThat(response.body()).startsWith("{\"error\":\"").doesNotContain("database");
            }
        } finally {
            server.stop();
        }
    }

    @Test
    void headAnswersLikeGetAnd405ListsTheMethods() throws Exception {
        var server = JsonServer.start(0, routes -> {
            routes.get("/orders/{id}", http -> http.status(203).json(new Order("tea", 2)));
            routes.put("/orders/{id}", _ -> {});
            routes.post("/orders", _ -> {});
        });
        try (var http = HttpClient.newHttpClient()) {
            var get = send(http, "GET", server.port(), "/orders/1");
            var head = send(http, "HEAD", server.port(), "/orders/1");
            assertThat(head.statusCode()).isEqualTo(203);
            assertThat(head.body()).isEmpty();
            for (String name : new String[] {"Content-Type", "Content-Length"}) {
                assertThat(head.headers().firstValue(name))
                        .isPresent()
                        .isEqualTo(get.headers().firstValue(name));
            }
            assertThat(send(http, "HEAD", server.port(), "/unknown").statusCode())
                    .isEqualTo(404);
            assertThat(send(http, "HEAD", server.port(), "/orders").statusCode())
                    .isEqualTo(405);

            var wrong = send(http, "DELETE", server.port(), "/orders/1");
            assertThat(wrong.statusCode()).isEqualTo(405);
            assertThat(wrong.headers().firstValue("Allow")).contains("GET, HEAD, PUT");
            assertThat(wrong.body()).contains("/orders/1 only accepts GET, HEAD, PUT.");
        } finally {
            server.stop();
        }
    }

    private static HttpResponse<String> send(HttpClient http, String method, int port, String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void whatIsDownIsA503() throws Exception {
        var server = JsonServer.start(
                0,
                routes -> routes.get("/", _ -> {
                    throw new IllegalStateException(new Unavailable("The database is down."));
                }));
        try (var http = HttpClient.newHttpClient()) {
            var response = send(http, "GET", server.port(), "/");
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.headers().firstValue("Retry-After")).contains("1");
            assertThat(response.body()).isEqualTo("{\"error\":\"The database is down.\"}");
        } finally {
            server.stop();
        }
    }

    record Order(String item, int count) {}

    @Test
    void refusesWrongTypes() throws Exception {
        var server = JsonServer.start(
                0, routes -> routes.post("/orders", http -> http.json(JsonServer.read(http, Order.class))));
        try (var http = HttpClient.newHttpClient()) {
            var address = URI.create("http://127.0.0.1:" + server.port() + "/orders");
            for (String order : new String[] {
                "{\"item\": \"tea\", \"count\": 2}",
                "{\"item\": 5, \"count\": 2}",
                "{\"item\": true, \"count\": 2}",
                "{\"item\": \"tea\", \"count\": \"2\"}",
                "{\"item\": \"tea\", \"count\": 2.5}",
                "{\"item\": \"tea\", \"count\": 99999999999}",
                "{\"item\": \"tea\", \"count\": 2} and more"
            }) {
                var body = HttpRequest.BodyPublishers.ofString(order);
                var response = http.send(
                        HttpRequest.newBuilder(address).POST(body).build(), HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode())
                        .as(order)
                        .isEqualTo(order.equals("{\"item\": \"tea\", \"count\": 2}") ? 200 : 400);
            }
        } finally {
            server.stop();
        }
    }

    /// PostgreSQL can't store this character, so each system would fail with a 500.
    @Test
    void refusesTheZeroCharacter() {
        assertThatThrownBy(() -> JsonServer.storable("{\"text\": \"a\\u0000b\"}"))
                .hasMessage("Text can't contain the character U+0000.");
        assertThatThrownBy(() -> JsonServer.storable("{\"text\": \"\\\\\\u0000\"}"))
                .isNotNull();
        String backslash = "{\"text\": \"\\\\u0000\"}";
        assertThat(JsonServer.storable(backslash)).isEqualTo(backslash);
    }
}
