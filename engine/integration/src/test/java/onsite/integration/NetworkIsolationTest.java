package onsite.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import onsite.codebase.Codebase;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.RulesFactory;
import onsite.integration.scenario.ScenarioItem;
import onsite.runner.ProgramRunner;
import onsite.runner.sandbox.SandboxSelector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A submission reaches its exercise's API, and no other server. `landlock3` is Landlock before Linux 6.7.
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@ParameterizedClass(name = "{0}")
@ValueSource(strings = {"bubblewrap", "landlock3", "landlock"})
final class NetworkIsolationTest {
    private static final IntegrationExercise BILLING = TestPrograms.exercise("night-billing");

    /// Tells the API its port, and tries each server that the API names.
    private static final String INTRUDER = """
            import os, socket, urllib.request
            api = os.environ["API_URL"]
            for server in urllib.request.urlopen(api + "/?port=" + api.split(":")[2]).read().decode().split():
                host, port = server.split(":")
                try:
                    socket.create_connection((host, int(port)), 10).close()
                    print("reached", host)
                except (ConnectionRefusedError, PermissionError):
                    print("refused", host)
            """;

    @SuppressWarnings("NullAway.Init") // JUnit calls `open` first
    private static ProgramRunner runner;

    NetworkIsolationTest(String sandbox) {
        assumeTrue(runner.isolates(), "needs " + sandbox);
    }

    @BeforeParameterizedClassInvocation
    static void open(String sandbox) throws IOException {
        String before = System.getProperty(SandboxSelector.ONLY, "");
        System.setProperty(SandboxSelector.ONLY, sandbox);
        try {
            runner = TestPrograms.open();
        } finally {
            System.setProperty(SandboxSelector.ONLY, before);
        }
    }

    @AfterParameterizedClassInvocation
    static void close() {
        runner.close();
    }

    private static void assertAccepted(IntegrationExercise exercise, int part, Codebase code)
            throws InterruptedException {
        Judgement judged = new IntegrationGrader(exercise, part, () -> runner)
                .grade(TestPrograms.submission(exercise, code), new TestScope.Samples(), JudgingListener.NONE);
        assertThat(judged.verdict()).as(TestPrograms.story(judged)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void anOrdinarySolutionIsAccepted() throws InterruptedException {
        assertSolutionIsAccepted(Language.PYTHON);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"JAVA", "GO"})
    void anOrdinarySolutionInAnotherLanguageIsAccepted(Language language) throws InterruptedException {
        assertSolutionIsAccepted(language);
    }

    /// The solution is both a client and a server by the last part.
    private static void assertSolutionIsAccepted(Language language) throws InterruptedException {
        assumeTrue(runner.toolchain(language).isPresent(), "needs " + language);
        assertAccepted(
                BILLING,
                BILLING.parts().size(),
                Objects.requireNonNull(BILLING.solutions().get(language)));
    }

    /// An API that starts two servers outside the sandbox, and responds with their addresses.
    private record Outside(ServerSocketChannel otherPort, ServerSocketChannel otherHost, List<String> printed)
            implements Rules {
        @Override
        public Response answer(Exchange exchange) {
            int apiPort = Integer.parseInt(exchange.request().query("port").orElseThrow());
            try {
                otherPort
                        .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                        .configureBlocking(false);
                otherHost
                        .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), apiPort))
                        .configureBlocking(false);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            String servers = "127.0.0.1:" + otherPort.socket().getLocalPort() + " 127.0.0.2:" + apiPort;
            return Response.withText(200, "text/plain", servers);
        }

        @Override
        public void play(Program program) throws IOException, InterruptedException {
            printed.addAll(program.run());
        }
    }

    @Test
    void aSubmissionReachesNeitherAnotherPortNorItsOwnPortOnAnotherAddress() throws Exception {
        try (var otherPort = ServerSocketChannel.open();
                var otherHost = ServerSocketChannel.open()) {
            var outside = new Outside(otherPort, otherHost, new ArrayList<>());
            var rules =
                    new RulesFactory<String>((_, _, _) -> List.of(new ScenarioItem<>(1, "", List.of())), _ -> outside);
            var exercise = new IntegrationExercise(
                    BILLING.slug(), BILLING.about(), BILLING.parts(), "", "", Map.of(), Map.of(), List.of(), rules);

            assertAccepted(exercise, 1, new Codebase(Language.PYTHON, new TreeMap<>(Map.of("main.py", INTRUDER))));

            assertThat(outside.printed()).containsExactly("refused 127.0.0.1", "refused 127.0.0.2");
            assertThat(otherPort.accept()).isNull();
            assertThat(otherHost.accept()).isNull();
        }
    }
}
