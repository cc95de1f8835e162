package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import onsite.app.ServerProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A process of its own behind a proxy that asks for a password, and then forwards nothing.
@Tag("slow")
class ProxyTest {
    private final ServerSocket proxy;
    private final String host;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home;

    ProxyTest() throws IOException {
        proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        host = "127.0.0.1:" + proxy.getLocalPort();
        Thread.startVirtualThread(this::serve);
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
    }

    private void serve() {
        while (!proxy.isClosed()) {
            try (Socket client = proxy.accept()) {
                String head = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .collect(Collectors.joining("\n"))
                        .replace("-authorization", "-Authorization");
                requests.add(head);
                boolean known = head.contains("Proxy-Authorization") || head.startsWith("GET /");
                String status = known ? "404 No" : "407 Who\r\nProxy-Authenticate: Basic realm=\"campus\"";
                client.getOutputStream()
                        .write(("HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")
                                .getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                return; // the test is over
            }
        }
    }

    /// @return what it printed
    private String fetchFrom(String mirror) throws IOException, InterruptedException {
        ProcessBuilder builder = ServerProcess.command(home, List.of(), List.of(), "models", "fetch");
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy|ONSITE_MODELS"));
        builder.environment().put("HTTPS_PROXY", "http://ada:s%40cret@" + host);
        builder.environment().put("http_proxy", "ada:s%40cret@" + host);
        builder.environment().put("HF_ENDPOINT", mirror);
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    @Test
    void httpsAsksForATunnelWithOnlyTheProxysPassword() throws Exception {
        assertThat(fetchFrom("https://me:mine@mirror.test"))
                .contains("can't reach mirror.test through the proxy " + host, "HTTPS_PROXY")
                .doesNotContain("cret", "mine");
        assertThat(requests.getLast())
                .startsWith("CONNECT mirror.test:443")
                .contains("Proxy-Authorization: Basic YWRhOnNAY3JldA==")
                .doesNotContain("\nAuthorization", "mine");
    }

    @Test
    void httpGoesThroughTheProxyEvenToAHostWithAnUnderscore() throws Exception {
        assertThat(fetchFrom("http://me:mine@my_mirror.test")).contains("status 404");
        assertThat(requests.getLast()).startsWith("GET http://my_mirror.test/").contains("Proxy-Authorization");
    }

    @Test
    void loopbackIsAskedDirectly() throws Exception {
        assertThat(fetchFrom("http://" + host)).contains("status 404");
        assertThat(requests).singleElement().asString().startsWith("GET /").doesNotContain("Authorization");
    }
}
