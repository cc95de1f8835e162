package onsite.app.exercises.labs;

import static onsite.app.Ran.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.app.platform.text.BadInputException;
import onsite.systems.run.BackingService;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabPlayCommandTest {
    /// A folder of its own, so that the lists in other tests stay as they are.
    private static final Path CONTENT = TestContent.FEW.resolve("broker");

    @TempDir
    private Path home;

    private Ran play(String lab, Path file, String... options) {
        var words = new ArrayList<>(List.of("lab", "play", lab, file.toString()));
        words.addAll(List.of(options));
        return Ran.of(Map.of(), home, CONTENT, Clock.systemUTC(), _ -> 0, words.toArray(String[]::new));
    }

    /// That of stage 2 has an outbox, but ships every delivery.
    private static Path solution(int stage) {
        return CONTENT.resolve("labs/ship-once/stage-" + stage + "/solution/shop.py");
    }

    private void assertThatOnlyDeduplicationShipsOnce(String broker, String... options) {
        Ran twice = play("ship-once", solution(2), options);
        assertThat(twice.out())
                .as(twice.err())
                .containsSubsequence(
                        "Ann clicks twice",
                        "Shipped: 1 tea\n",
                        "The shop crashes",
                        "redelivered = false",
                        "n1 restarts.",
                        "redelivered = false",
                        "n2 ships order 1 twice.",
                        "The warehouse crashes",
                        broker + " stores \"1 tea\", and confirms it.",
                        "n2's connection closes.",
                        broker + " delivers \"1 tea\" with redelivered = true.");
        assertThat(twice.out()).endsWith("""
                          Shipped: 1 tea, 1 tea
                          ✗ n2 ships order 1 twice.

                        These scenes are examples. For a verdict, run ./onsite judge.
                        """);
        assertThat(twice.exit()).isEqualTo(1);

        Ran once = play("ship-once", solution(3), options);
        assertThat(once.out()).contains("redelivered = true").doesNotContain("1 tea, 1 tea");
        assertThat(once.exit()).as(once.out() + once.err()).isZero();
    }

    @Test
    @Tag("slow")
    void rabbitMqRedeliversAfterACrashSoOnlyAProgramThatDeduplicatesShipsOnce() {
        Assumptions.assumeTrue(BackingService.RABBITMQ.isUp(), "./onsite system engines start");

        assertThatOnlyDeduplicationShipsOnce("RabbitMQ", "--with", "real");
    }

    @Test
    @Tag("slow")
    void theSimulatedBrokerDoesTheSame() {
        assertThatOnlyDeduplicationShipsOnce("The broker");
    }

    @Test
    @Tag("slow")
    void codeThatDoesNotLoadGetsItsLine() throws IOException {
        Ran ran = play("ship-once", Files.writeString(home.resolve("shop.py"), "\nclass Shop("));

        assertThat(ran.out()).startsWith("Line 2: ");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Test
    void badUsageGetsOneSentence() {
        assertRefused(play("raft", solution(3)), "Only ship-once has a broker");
        assertRefused(play("ship-once", home.resolve("shop.py")), "There is no file");
    }

    @Test
    void aBrokerThatIsGoneGetsOneSentence() throws IOException {
        try (var reserved = new Socket()) { // it has the port, but doesn't listen
            reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "amqp://127.0.0.1:" + reserved.getLocalPort();

            assertThatThrownBy(() -> new RabbitMqOrderQueue(address).close())
                    .isInstanceOf(BadInputException.class)
                    .hasMessageStartingWith("RabbitMQ doesn't respond.");
        }
    }
}
