package onsite.runner.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two servers of a shop: prices in Python, and orders in Java, which asks for prices.
@Tag("slow")
@Timeout(180)
class ProgramGroupTest {
    private static final long MEMORY_BYTES = 128L << 20;

    private static final String PRICES = """
            import os, sys
            from http.server import BaseHTTPRequestHandler, HTTPServer

            class Prices(BaseHTTPRequestHandler):
                def do_GET(self):
                    self.send_response(200)
                    self.end_headers()
                    self.wfile.write(b"42")

            server = HTTPServer(("localhost", 8081), Prices)
            if len(sys.argv) > 1:
                open(os.path.join(sys.argv[1], "log"), "a").write("prices started\\n")
            print("ready", flush=True)
            server.serve_forever()
            """;

    /// Answers each line of its input.
    private static final String ORDERS = """
            import java.net.*;
            import java.net.http.*;
            import java.util.Scanner;

            class Orders {
                public static void main(String[] args) throws Exception {
                    for (var lines = new Scanner(System.in); lines.hasNextLine(); ) {
                        String[] words = lines.nextLine().split(" ");
                        try (var socket = new Socket()) {
                            socket.connect(
                                    new InetSocketAddress(words[0], Integer.parseInt(words[1])), 2000);
                            socket.getOutputStream()
                                    .write("GET / HTTP/1.0\\r\\n\\r\\n".getBytes());
                            String answer = new String(socket.getInputStream().readAllBytes());
                            System.out.println(answer.substring(answer.lastIndexOf('\\n') + 1));
                        } catch (Exception e) {
                            System.out.println(e.getClass().getSimpleName());
                        }
                    }
                }
            }
            """;

    @TempDir
    private static Path cache;

    private static ProgramRunner programRunner;
    private static ExecutionSlot slot;

    @TempDir
    private Path shared;

    @BeforeAll
    static void open() throws Exception {
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        programRunner = ProgramRunner.open(
                ProgramRunnerSettings.in(cache).withToolchains(toolchains).forOneIn(Language.JAVA));
        slot = programRunner.acquire(JudgingListener.NONE);
        assumeTrue(slot.sandbox().isolates(), "needs bubblewrap");
    }

    @AfterAll
    static void close() {
        slot.close();
        programRunner.close();
    }

    private static StdioProgram program(Language language, String name, String source) throws Exception {
        assumeTrue(programRunner.toolchain(language).isPresent(), language.label() + " isn't installed");
        return switch (slot.languages()
                .of(language)
                .build(new TreeMap<>(Map.of(name, source)), Optional.empty(), MEMORY_BYTES)) {
            case Compilation.Rejected(var messages) -> throw new AssertionError(messages.toString());
            case Compilation.Done(StdioProgram program) -> program;
        };
    }

    private static LaunchSpec launch(StdioProgram program, String... arguments) {
        return new LaunchSpec(
                program,
                List.of(arguments),
                List.of(),
                Optional.empty(),
                new RunLimits(Duration.ofSeconds(30), Duration.ofMinutes(2), MEMORY_BYTES, 1 << 20, 64));
    }

    private static BufferedReader output(RunningProgram program) {
        return new BufferedReader(new InputStreamReader(program.output(), StandardCharsets.UTF_8));
    }

    /// Asks the orders server to call somebody.
    private static String called(RunningProgram orders, BufferedReader answers, String address) throws IOException {
        orders.input().write((address + "\n").getBytes(StandardCharsets.UTF_8));
        orders.input().flush();
        return answers.readLine();
    }

    @Test
    void serversTalkOnTheirOwnNetworkAndReachNothingElse() throws Exception {
        try (StdioProgram prices = program(Language.PYTHON, "prices.py", PRICES);
                StdioProgram orders = program(Language.JAVA, "Orders.java", ORDERS);
                ProgramGroup shop = slot.runner().networked(Optional.of(shared));
                ProgramGroup another = slot.runner().networked(Optional.empty());
                var host = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RunningProgram first = shop.start(launch(prices, shared.toString()));
            assertThat(output(first).readLine()).isEqualTo("ready");
            assertThat(Files.readString(shared.resolve("log"))).isEqualTo("prices started\n");
            RunningProgram caller = shop.start(launch(orders));
            RunningProgram stranger = another.start(launch(orders));
            BufferedReader answers = output(caller);

            assertThat(called(caller, answers, "localhost 8081")).isEqualTo("42");
            assertThat(called(caller, answers, "localhost " + host.getLocalPort()))
                    .isEqualTo("ConnectException");
            assertThat(called(stranger, output(stranger), "localhost 8081")).isEqualTo("ConnectException");

            first.kill();
            assertThat(first.await().exit().killed()).isTrue();
            assertThat(called(caller, answers, "localhost 8081")).isEqualTo("ConnectException");

            RunningProgram second = shop.start(launch(prices, shared.toString()));
            assertThat(output(second).readLine()).isEqualTo("ready");
            assertThat(called(caller, answers, "localhost 8081")).isEqualTo("42");
        }
    }

    @Test
    void aProgramWithoutANetworkOpensNoSocket() throws Exception {
        try (StdioProgram orders = program(Language.JAVA, "Orders.java", ORDERS);
                ProgramGroup alone = slot.runner().job()) {
            RunningProgram caller = alone.start(launch(orders));

            assertThat(called(caller, output(caller), "127.0.0.1 8081")).isEqualTo("SocketException");
        }
    }
}
