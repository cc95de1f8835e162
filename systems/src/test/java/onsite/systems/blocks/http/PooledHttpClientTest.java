package onsite.systems.blocks.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.javalin.Javalin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PooledHttpClientTest {
    private final Set<Integer> connections = ConcurrentHashMap.newKeySet();

    private Javalin echo(int port) {
        return JsonServer.start(port, routes -> {
            routes.post("/echo", http -> {
                connections.add(http.req().getRemotePort());
                http.result(http.bodyAsBytes()); // in chunks, if it's long
            });
            routes.put("/nothing", http -> http.status(204));
            routes.get("/key", http -> http.result(String.valueOf(http.header("Key"))));
        });
    }

    @Test
    void getsBodiesOfAnyLengthOverSeveralConnections() throws IOException {
        Javalin server = echo(0);
        try (var http = new PooledHttpClient(server.port())) {
            var random = new Random(1);
            for (int i = 0; i < 60; i++) {
                byte[] body = new byte[random.nextInt(1 << random.nextInt(19))];
                random.nextBytes(body);
                assertThat(http.send("POST", "/echo", body)).isEqualTo(body);
                assertThat(http.send("PUT", "/nothing", "")).isEmpty();
            }
            assertThat(connections).hasSizeBetween(9, 59);
            assertThat(http.get("/key", "Key: ann")).asString().isEqualTo("ann");
            assertThatThrownBy(() -> http.get("/nowhere")).hasMessage("GET /nowhere: HTTP 404");
        } finally {
            server.stop();
        }
    }

    @Test
    @Tag("slow")
    void noWriteFailsOnAConnectionToAServerThatWasReplaced() throws IOException {
        Javalin server = echo(0);
        int port = server.port();
        try (var http = new PooledHttpClient(port)) {
            for (int i = 0; i < 20; i++) {
                http.send("POST", "/echo", "before");
            }
            server.stop();
            server = echo(port);
            for (int i = 0; i < 20; i++) {
                assertThat(http.send("POST", "/echo", "after")).asString().isEqualTo("after");
            }
        } finally {
            server.stop();
        }
    }

    @Test
    void repeatsAReadThatBreaksOffButNeverAWrite() throws IOException {
        var requests = new AtomicInteger();
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var http = new PooledHttpClient(server.getLocalPort())) {
            Thread.ofVirtual().start(() -> dieHalfway(server, requests));
            assertThatThrownBy(() -> http.send("POST", "/", "")).isInstanceOf(IOException.class);
            assertThat(requests).hasValue(1);
            assertThatThrownBy(() -> http.get("/")).isInstanceOf(IOException.class);
            assertThat(requests).hasValue(3);
        }
    }

    private static void dieHalfway(ServerSocket server, AtomicInteger requests) {
        String half = "HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nhalf";
        while (!server.isClosed()) {
            try (var client = server.accept()) {
                if (client.getInputStream().read(new byte[1_000]) > 0) {
                    requests.incrementAndGet();
                    client.getOutputStream().write(half.getBytes(StandardCharsets.US_ASCII));
                }
            } catch (IOException e) {
                // The test is over.
            }
        }
    }
}
