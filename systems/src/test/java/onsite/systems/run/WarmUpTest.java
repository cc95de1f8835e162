package onsite.systems.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.http.PooledHttpClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
@Timeout(180)
class WarmUpTest {
    @TempDir
    Path folder;

    /// A server only prints a line if its warm-up fails, so no other test would notice.
    @Tag("long")
    @ParameterizedTest
    @MethodSource("onsite.systems.run.SystemGuide#all")
    void everySystemRehearsesAndCleansUp(SystemGuide guide) throws Exception {
        Class<?> server = Class.forName(guide.mainClass());
        WarmUp real = WarmUp.of(server);
        var ports = new ArrayList<Integer>();
        WarmUp.TrafficFactory watched = chosen -> {
            ports.addAll(chosen);
            return real.clients().connect(chosen);
        };
        Path scratch = Files.createDirectories(folder.resolve("scratch/0"));
        Files.writeString(scratch.resolve("data.db"), "left by a server that was killed");

        new WarmUp(real.servers(), watched).run(server, folder.resolve("scratch"));

        assertThat(folder).isEmptyDirectory();
        assertThat(ports).isNotEmpty();
        for (int port : ports) {
            // Another test's connection may get the port for a while. A leak runs into the timeout.
            while (!RunningSystem.isFree(port)) {
                Thread.sleep(50);
            }
        }
    }

    @Test
    void firstClientFindsAWorkingSystemWithoutATraceOfTheWarmUp() throws Exception {
        int port = TestPorts.free();
        var guide = SystemGuide.find("url-shortener").orElseThrow();
        var launch = new LaunchOptions(port, 2, folder, false, Map.of());
        try (var threads = Executors.newSingleThreadExecutor();
                var http = new PooledHttpClient(port)) {
            var starting = threads.submit(() -> RunningSystem.start(guide, launch));
            try {
                while (!accepts(port) && !starting.isDone()) {
                    LockSupport.parkNanos(5_000_000);
                }
                http.send("POST", "/links", "{\"url\": \"https://example.com\"}");
            } finally {
                starting.get().close();
            }
        }
        try (var database = Database.sqlite(folder.resolve("data.db"))) {
            List<Long> clicks = database.read(db ->
                    db.select("SELECT clicks FROM links").mapTo(long.class).list());
            assertThat(clicks).containsExactly(0L);
        }
        assertThat(folder).isDirectoryNotContaining("glob:**warm-up*");
    }

    private static boolean accepts(int port) throws IOException {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (ConnectException e) {
            return false;
        }
    }
}
