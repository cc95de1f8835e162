package onsite.systems.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Does what a newcomer does: pastes the request into a shell, and opens the address.
@Tag("long")
class ExampleRequestTest {
    @TempDir
    private Path folder;

    static List<String> slugs() {
        return SystemGuide.all().stream().map(SystemGuide::slug).toList();
    }

    @ParameterizedTest
    @MethodSource("slugs")
    void theRequestGetsItsAnswerAndTheAddressOpens(String slug) throws Exception {
        int port = TestPorts.free();
        SystemGuide guide = SystemGuide.find(slug).orElseThrow().on(port);
        ExampleRequest example = guide.example();
        String programs = example.command().split(" ")[0] + (slug.startsWith("video") ? " ffmpeg" : "");
        for (String program : programs.split(" ")) {
            Assumptions.assumeFalse(shell("command -v " + program).isEmpty(), "install " + program);
        }
        try (var system = RunningSystem.start(guide, new LaunchOptions(port, 1, folder, false, guide.options()));
                var http = HttpClient.newHttpClient()) {
            // In a pipe, redis-cli leaves out the types that it shows in a terminal.
            String answer = shell(example.command().replace("redis-cli", "redis-cli --no-raw"));
            assertThat(withoutIds(answer)).isEqualTo(withoutIds(example.answer()));

            if (guide.balanced()) {
                assertThat(example.requests())
                        .hasSize((int) example.command().lines().count());
                var browser =
                        HttpRequest.newBuilder(URI.create(system.address())).header("Accept", "text/html");
                var page = http.send(browser.build(), HttpResponse.BodyHandlers.ofString());
                assertThat(page.statusCode()).isEqualTo(200);
                assertThat(page.body())
                        .contains("<h1>" + guide.name() + "</h1>")
                        .doesNotContain("FACTS");

                var head = http.send(browser.HEAD().build(), HttpResponse.BodyHandlers.ofString());
                assertThat(head.headers().firstValue("Content-Type"))
                        .isEqualTo(page.headers().firstValue("Content-Type"));
                var trace = browser.method("TRACE", HttpRequest.BodyPublishers.noBody())
                        .build();
                var wrong = http.send(trace, HttpResponse.BodyHandlers.ofString());
                assertThat(wrong.statusCode()).isEqualTo(405);
                assertThat(wrong.headers().firstValue("Allow").orElseThrow()).contains("GET, HEAD");
            }
        }
    }

    /// Ids and codes are new each time.
    private static String withoutIds(String answer) {
        return answer.replaceAll("\"id\":(\"[0-9a-f-]{36}\"|\\d{10,})", "ID")
                .replaceAll("(\"code\":\"|:\\d+/)\\w+", "$1CODE");
    }

    private static String shell(String command) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("no_proxy", "localhost");
        try (var output = builder.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    @Test
    void theTextNamesThePortsThatASystemRunsOn() {
        assertThat(new SystemGuide("chat", "localhost:8081/x, -p 8083, 18081")
                        .on(8082)
                        .text())
                .isEqualTo("localhost:8082/x, -p 8084, 18081");
    }
}
