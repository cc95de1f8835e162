package onsite.systems.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerProcessTest {
    /// A server that has started a program of its own.
    static final class Parent {
        public static void main(String[] arguments) throws IOException {
            new ProcessBuilder("sleep", "600").start();
            System.out.println("ready");
            System.in.read();
        }
    }

    @Test
    @Timeout(60)
    void nothingOutlivesAKilledServer() throws Exception {
        var server = new ServerProcess(Parent.class.getName(), List.of(), 1);
        server.start();
        server.awaitReady();
        List<ProcessHandle> children = ProcessHandle.current()
                .descendants()
                .filter(each -> each.info().command().orElse("").endsWith("sleep"))
                .toList();
        assertThat(children).isNotEmpty();
        server.kill();
        for (ProcessHandle child : children) {
            while (child.info().command().isPresent()) { // without one, it's only a zombie
                Thread.sleep(10);
            }
        }
    }

    /// A server whose package has no clients to warm it up.
    public static final class Lonely {
        public static void main(String[] arguments) {
            new Instance(arguments).run(Map.of());
        }
    }

    @Test
    @Timeout(60)
    void serverThatCannotWarmUpGetsReady() throws Exception {
        var server =
                new ServerProcess(WarmUp.class.getName(), List.of(Lonely.class.getName(), "0", "1", ".", "false"), 1);
        server.start();
        server.tell("open");
        server.awaitReady();
        assertThat(server.isReady()).isTrue();
        server.kill();
    }

    /// A server that fails in the way that its option names.
    public static final class Unlucky {
        public static void main(String[] arguments) throws IOException {
            var instance = new Instance(arguments);
            switch (instance.option("way").orElseThrow()) {
                case "refuse" -> throw Instance.refuse("This system\nneeds ffmpeg.");
                case "crash" -> throw new IllegalStateException(new IOException("disk full"));
                case "exit" -> Runtime.getRuntime().halt(3);
                default -> new ServerSocket(instance.port(), 1, InetAddress.ofLiteral("127.0.0.1")).close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "refuse, This system needs ffmpeg.",
        "crash, A server crashed (IOException: disk full).",
        "exit, A server exited with code 3 before it was ready.",
        "listen, Port PORT is in use."
    })
    @Timeout(60)
    @Tag("slow")
    void aFailedStartNamesItsCause(String way, String cause) throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String port = String.valueOf(taken.getLocalPort());
            var server = new ServerProcess(
                    WarmUp.class.getName(),
                    List.of(Unlucky.class.getName(), "0", port, ".", "false", "way=" + way),
                    taken.getLocalPort());
            server.start();
            server.tell("open");
            assertThatThrownBy(server::awaitReady).hasMessage(cause.replace("PORT", port));
        }
    }
}
