package onsite.app.exercises.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import onsite.app.ServerProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class SystemsEndTest {
    @Test
    void aSystemEndsWhenOnsiteIsKilled(@TempDir Path home) throws Exception {
        List<ProcessHandle> processes;
        try (var onsite = ServerProcess.start(home, List.of());
                var client = HttpClient.newHttpClient()) {
            var start = HttpRequest.newBuilder(URI.create(onsite.address() + "/systems/url-shortener/start"))
                    .POST(HttpRequest.BodyPublishers.noBody());
            assertThat(client.send(start.build(), HttpResponse.BodyHandlers.discarding()))
                    .returns(303, HttpResponse::statusCode);
            processes = onsite.process().descendants().toList();
            assertThat(processes).hasSizeGreaterThanOrEqualTo(3);
        }
        for (ProcessHandle process : processes) {
            process.onExit().join();
        }
    }
}
