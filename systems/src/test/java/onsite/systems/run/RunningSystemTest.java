package onsite.systems.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class RunningSystemTest {
    private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");
    private static final SystemGuide CHAT = SystemGuide.find("chat").orElseThrow();

    @TempDir
    Path folder;

    @Test
    void aPortThatTheUserChoseIsNeverReplaced() throws Exception {
        try (var taken = new ServerSocket(0, 1, HERE)) {
            var launch = new LaunchOptions(taken.getLocalPort(), 2, folder, false, Map.of());
            assertThatThrownBy(() -> RunningSystem.start(CHAT, launch))
                    .hasMessage("Port " + launch.port() + " is in use.");
        }
    }

    /// The chat also needs its port for UDP. So this port looks free until the server binds it,
    /// just like one that somebody takes during the warm-up.
    @Test
    @Tag("long")
    void movesOnIfAPortTurnsOutToBeTaken() throws Exception {
        int port = IntStream.range(19_000, 20_000)
                .filter(RunningSystem::isFree)
                .findFirst()
                .orElseThrow();
        try (var _ = new DatagramSocket(port, HERE);
                var system = RunningSystem.startOnFreePort(CHAT, new LaunchOptions(port, 1, folder, false, Map.of()))) {
            assertThat(system.isUp(0)).isTrue();
            assertThat(system.clientPorts().getFirst()).isGreaterThan(port);
        }
    }
}
