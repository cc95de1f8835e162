package onsite.systems.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.LinkedBlockingQueue;
import onsite.systems.blocks.http.JsonServer;
import onsite.systems.blocks.http.PooledHttpClient;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadGeneratorTest {
    @ParameterizedTest
    @CsvSource({"429, true", "503, false"})
    @Timeout(120)
    void tellsRejectionsFromOtherFailures(int status, boolean rejected) throws Exception {
        var server = JsonServer.start(0, routes -> routes.get("/", http -> http.status(status)));
        var seconds = new LinkedBlockingQueue<LoadGenerator.Second>();
        try (var http = new PooledHttpClient(server.port());
                var load = new LoadGenerator(_ -> http.get("/"), seconds::add)) {
            load.rate(1);
            LoadGenerator.Second first = seconds.take(); // includes a request that ended before it began
            assertThat(first.failed()).isPositive();
            assertThat(first.rejected() > 0).isEqualTo(rejected);
        } finally {
            server.stop();
        }
    }
}
