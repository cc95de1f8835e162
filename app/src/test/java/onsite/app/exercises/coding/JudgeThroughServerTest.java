package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Ran;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.ServerProcess;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.RemoteCommandOutput;
import onsite.app.platform.command.RemoteCommandRequest;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.catalog.ProblemPackage;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.runner.language.StarterCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `judge` beside a running server, and beside what a server may leave behind.
@Tag("slow")
@Timeout(180)
class JudgeThroughServerTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path SUBMISSIONS = TestContent.FEW.resolve("problems/two-sum/submissions");

    private static final String SUBMITTED = "valid-anagram";
    private static final Path KATA = TestContent.FEW.resolve("threads/hit-counter");

    /// Its cache lies beside it, and is shared by all data folders here.
    @TempDir
    private static Path build;

    @TempDir
    private static Path home;

    /// A data folder without a server.
    @TempDir
    private static Path alone;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        var terminal = new Terminal(System.err, System.err, TerminalColors.NONE, false);
        server = Server.start(surroundings(home, terminal), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
        assertThat(announced()).doesNotExist();
    }

    private static Path announced() {
        return home.resolve("server-" + URI.create(server.address()).getPort() + ".json");
    }

    private static CommandContext surroundings(Path home, Terminal terminal) {
        CommandContext usual = TestContext.of(home, System.err);
        return new CommandContext(
                terminal,
                usual.environment(),
                home,
                usual.content(),
                Optional.of(build.resolve("content.snapshot")),
                usual.clock(),
                FeatureRegistry.ALL);
    }

    /// A real process, which works in the folder of Two Sum's submissions.
    ///
    /// @param options for the JVM
    private static ProcessBuilder command(Path home, List<String> options, String... words) {
        ProcessBuilder builder = ServerProcess.command(home, List.of(), options, words);
        builder.environment().remove("ONSITE_GO"); // it's part of the build check
        return builder.directory(SUBMISSIONS.toFile());
    }

    private static Ran judge(Path home, String... words) throws Exception {
        return ran(command(home, List.of(), words));
    }

    private static Ran ran(ProcessBuilder command) throws Exception {
        Path err = Files.createTempFile(build, "err", ".txt");
        Process process = command.redirectError(err.toFile()).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int exit = process.waitFor();
        return new Ran(exit, out, Files.readString(err));
    }

    private static String file(String name) {
        return SUBMISSIONS.resolve(name).toString();
    }

    private static long waited() throws Exception {
        return api.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.matches("onsite_judge_queue_wait_seconds_count.*"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void theServerRunsCommandsThatOnlyReadAndKeepsItsDatabaseOpen() throws Exception {
        Path loaded = build.resolve("reading.txt");
        ProcessBuilder stats = command(home, List.of("-Xlog:class+load:file=" + loaded), "stats");
        stats.environment().remove("TZ");

        assertThat(ran(stats).out()).contains("problems solved");

        assertThat(Files.readString(loaded)).doesNotContain("picocli");
        assertThat(api.get("/progress").statusCode()).isEqualTo(200);
        for (String[] words : new String[][] {{"problems", "--json"}, {"problems", "--difficulty=none"}}) {
            assertThat(judge(home, words)).isEqualTo(judge(alone, words));
        }
    }

    @Test
    void theServerJudgesAndStoresNothing() throws Exception {
        long before = waited();

        Ran accepted = judge(home, "judge", "--json", file("accepted/solution.py"));
        Ran stated = judge(home, "judge", "--complexity", "2^n", file("accepted/Solution.java"));

        assertThat(accepted.exit()).isZero();
        assertThat(accepted.out()).hasLineCount(1);
        assertThat(JSON.readTree(accepted.out()).get("verdict").textValue()).isEqualTo("AC");
        assertThat(stated.exit()).isZero();
        assertThat(stated.out()).startsWith("✓ Accepted").contains("You said O(2^n)");
        assertThat(waited()).isEqualTo(before + 2);
        JsonNode problem = JSON.readTree(api.get("/api/v1/problems/two-sum").body());
        assertThat(problem.get("state").textValue()).isEqualTo("untouched");
    }

    @Tag("long")
    @Test
    void theOutputIsTheSameAsWithoutAServer() throws Exception {
        for (String name : List.of("accepted/solution.py", "wrong_answer/answers_amounts.py")) {
            Path given = SUBMISSIONS.resolve(name);
            Ran served = judge(home, "judge", "--json", given.toString());
            Ran own = judge(alone, "judge", "--json", given.toString());

            assertThat(served.exit()).isEqualTo(own.exit());
            assertThat(unmeasured(served)).isEqualTo(unmeasured(own));
        }
    }

    @Tag("long")
    @Test
    void theClientLoadsNoLibrary() throws Exception {
        Path loaded = build.resolve("loaded.txt");
        long before = waited();

        Ran ran = ran(command(home, List.of("-Xlog:class+load:file=" + loaded), "judge", "accepted/solution.py"));

        assertThat(ran.exit()).isZero();
        assertThat(waited()).isEqualTo(before + 1);
        assertThat(Files.readAllLines(loaded))
                .anyMatch(line -> line.contains(" onsite.app.platform.command.RemoteCommandSender "))
                .filteredOn(line -> line.contains("source: file:"))
                .allMatch(line -> line.contains("] onsite."));
    }

    @Tag("long")
    @Test
    void noExplainStopsAtTheVerdictWithAndWithoutAServer() throws Exception {
        String wrong = "wrong_answer/answers_amounts.py";
        assertThat(judge(home, "judge", wrong).err()).contains("looking for an explanation");
        long before = waited();

        for (Path folder : List.of(home, alone)) {
            Ran text = judge(folder, "judge", "--no-explain", wrong);
            Ran json = judge(folder, "judge", "--no-explain", "--json", "accepted/Solution.java");

            assertThat(text.exit()).isEqualTo(1);
            assertThat(text.out()).startsWith("✗ Wrong Answer").doesNotContain("Smallest");
            assertThat(text.err()).contains("running").doesNotContain("explanation", "ERROR");
            assertThat(json.exit()).isZero();
            assertThat(JSON.readTree(json.out()).get("verdict").textValue()).isEqualTo("AC");
        }
        assertThat(waited()).isEqualTo(before + 2);
    }

    @Tag("long")
    @Test
    void aPersonGetsColorsAndAProgressLine() throws Exception {
        List<String> person = List.of("-Donsite.out=terminal", "-Donsite.err=terminal");
        ProcessBuilder command = command(home, person, "judge", "accepted/solution.py");
        command.environment().remove("NO_COLOR");
        command.environment().put("TERM", "xterm");
        long before = waited();

        Ran ran = ran(command);

        assertThat(ran.out()).startsWith(TerminalColors.ANSI.good("✓ Accepted"));
        assertThat(ran.err()).contains("\r\u001b[Kcompiling");
        assertThat(waited()).isEqualTo(before + 1);
    }

    @Tag("long")
    @Test
    void mistakesGetTheSameSentencesAsWithoutAServer() throws Exception {
        for (String line : List.of(
                "judge missing.py", "judge --lang cobol accepted/solution.py", "judge --fast accepted/solution.py")) {
            Ran served = judge(home, line.split(" "));

            assertThat(served.exit()).as(line).isEqualTo(2);
            assertThat(served).isEqualTo(judge(alone, line.split(" ")));
        }
    }

    @Tag("long")
    @Test
    void theClientReadsItsOwnStandardInput() throws Exception {
        ProcessBuilder command = command(home, List.of(), "judge", "--problem=two-sum", "--lang=java", "/dev/stdin");

        Ran ran = ran(
                command.redirectInput(Path.of(file("accepted/Solution.java")).toFile()));

        assertThat(ran.out()).startsWith("✓ Accepted");
    }

    @Test
    void theServerDeclinesAnotherVersionOfTheProblem(@TempDir Path folder) throws Exception {
        Path problem = folder.resolve("two-sum");
        RecordedVersion.copy(TestContent.FEW.resolve("problems/two-sum"), problem);
        Path yaml = problem.resolve("problem.yaml");
        Files.writeString(yaml, Files.readString(yaml) + "\n# changed\n");
        String solution = problem.resolve("submissions/accepted/solution.py").toString();
        // Its tests would replace those of the usual version, which other tests share.
        List<String> options = List.of("-Donsite.generated=" + folder.resolve("generated"));
        long before = waited();

        assertThat(ran(command(home, options, "judge", "--no-explain", solution))
                        .exit())
                .isZero();
        assertThat(waited()).isEqualTo(before);
    }

    @Test
    void submitCountsOnceAndWatchOnlyCountsSavesThatPassTheExamples() throws Exception {
        Path file = build.resolve("mine.py");
        var said = new ByteArrayOutputStream();
        var stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        var client = surroundings(home, new Terminal(stream, stream, TerminalColors.NONE, false));
        List<String> watch = List.of("watch", "--submit", "--problem", SUBMITTED, file.toString());
        List<String> submit = List.of("submit", "--problem", SUBMITTED, file.toString());

        Files.writeString(file, "def (");
        assertThat(client.server().run(watch).exit()).hasValue(1);
        Files.writeString(
                file,
                StarterCode.of(
                        ProblemPackage.read(TestContent.FEW.resolve("problems/" + SUBMITTED))
                                .problem()
                                .orElseThrow()
                                .signature(),
                        Language.PYTHON));
        assertThat(client.server().run(watch).exit()).hasValue(1);
        assertThat(client.server().run(submit).exit()).hasValue(1);
        Files.writeString(
                file,
                Files.readString(
                        TestContent.FEW.resolve("problems/" + SUBMITTED + "/submissions/accepted/solution.py")));
        assertThat(client.server().run(watch).exit()).hasValue(0);
        assertThat(client.server().run(submit).exit()).hasValue(0);

        assertThat(said.toString(StandardCharsets.UTF_8).lines().filter(line -> line.matches("(Not s|S)ubmitted.*")))
                .containsExactly(
                        "Not submitted: a save only counts once it compiles.",
                        "Not submitted: a save only counts once it passes the examples.",
                        "Submitted. It counts toward your plan.",
                        "Submitted. It counts toward your plan.",
                        "Not submitted: you've already submitted this exact code. To practice it again, start from scratch.");
        try (Store store = client.openStore()) {
            assertThat(store.journal().history().newest(Optional.empty(), Optional.empty(), 10))
                    .map(stored -> stored.judgement().orElseThrow().verdict())
                    .containsExactly(Verdict.ACCEPTED, Verdict.WRONG_ANSWER);
        }
        assertThat(JSON.readTree(api.get("/api/v1/problems/" + SUBMITTED).body())
                        .get("state")
                        .textValue())
                .isEqualTo("solved");
    }

    @Tag("long")
    @Test
    void submitNeedsNoServer() throws Exception {
        Ran ran = judge(alone, "submit", "--json", file("accepted/solution.py"));

        assertThat(JSON.readTree(ran.out()).get("verdict").textValue()).isEqualTo("AC");
        assertThat(ran.err()).contains("Submitted.");
        try (Store store = surroundings(alone, new Terminal(System.err, System.err, TerminalColors.NONE, false))
                .openStore()) {
            assertThat(store.journal().history().lastAccepted(ExerciseId.of("two-sum"), Optional.empty()))
                    .isPresent();
        }
    }

    @Tag("long")
    @Test
    void theServerJudgesOneSaveForWatch() throws Exception {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var client = surroundings(home, new Terminal(stream, System.err, TerminalColors.NONE, false));

        var reply = client.server().run(List.of("watch", file("accepted/solution.py")));

        assertThat(reply.exit()).hasValue(0);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith("✓ Accepted")
                .hasLineCount(reply.lines());
    }

    @Test
    void aCommandNeedsTheKeyFromTheDataFolder() throws Exception {
        List<String> words = List.of("judge", "accepted/solution.py");
        for (String key : List.of("", "wrong")) {
            var command =
                    new RemoteCommandRequest(key, SUBMISSIONS, TestContent.FEW, TerminalColors.NONE, false, words);
            var body = BodyPublishers.ofByteArray(command.bytes());

            assertThat(api.send(api.to(RemoteCommandRequest.PATH).POST(body)).statusCode())
                    .isEqualTo(403);
        }
        assertThat(api.post(RemoteCommandRequest.PATH, "{}").statusCode()).isEqualTo(403);
    }

    @Tag("long")
    @Test
    void theServerJudgesOtherExercisesToo() throws Exception {
        long before = waited();
        String broken = KATA.resolve("broken/no-lock.java").toString();

        Ran served = judge(home, "judge", "--json", "--problem", "kata:hit-counter", broken);
        assertThat(waited()).isEqualTo(before + 1);
        Ran own = judge(alone, "judge", "--json", "--problem", "kata:hit-counter", broken);

        assertThat(served.exit()).isEqualTo(own.exit()).isEqualTo(1);
        assertThat(unmeasured(served)).isEqualTo(unmeasured(own));
    }

    /// Times and memory differ from run to run, and with them what is said of growth.
    private static JsonNode unmeasured(Ran ran) throws IOException {
        ObjectNode json = (ObjectNode) JSON.readTree(ran.out());
        json.remove(List.of("complexity", "timings", "memoryBytesMax"));
        if (json.get("failure") instanceof ObjectNode failure) {
            failure.remove("smallest"); // the search for it ends after a time
        }
        json.get("cases").forEach(each -> ((ObjectNode) each).remove("cpuMicros"));
        return json;
    }

    @Test
    void onlyTheOwnerReadsWhereTheServerIs() throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(announced())))
                .isEqualTo("rw-------");
    }

    @Tag("long")
    @Test
    void aServerIsFoundAfterAnotherOneStopped() throws Exception {
        Map<String, String> environment = Map.of("ONSITE_HOME", home.toString());
        DataFolder folder = DataFolder.open(environment, home);
        long before = waited();

        RunningServerInfo.announce(folder, 1, environment).withdraw(folder);

        assertThat(judge(home, "judge", file("accepted/solution.py")).exit()).isZero();
        assertThat(waited()).isEqualTo(before + 1);
    }

    @Tag("long")
    @Test
    void whatAKilledServerLeftBehindIsIgnored() throws Exception {
        Process ended = new ProcessBuilder("/bin/true").start();
        ended.waitFor();
        ObjectNode left = (ObjectNode) JSON.readTree(announced().toFile());
        long before = waited();

        for (String broken : List.of(
                left.deepCopy().put("pid", ended.pid()).toString(),
                left.deepCopy().put("started", 1).toString(),
                left.deepCopy().put("build", "another").toString(),
                "{")) {
            Files.writeString(alone.resolve("server-1.json"), broken);
            assertThat(judge(alone, "judge", file("accepted/solution.py")).exit())
                    .as(broken)
                    .isZero();
        }
        assertThat(waited()).isEqualTo(before);
    }

    @Tag("long")
    @Test
    void aServerThatStopsMidwayCostsNoVerdictAndNoLineIsPrintedTwice(@TempDir Path folder) throws Exception {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RunningServerInfo.announce(new DataFolder(folder), socket.getLocalPort(), Map.of());
            Thread stopping = Thread.ofVirtual().start(() -> sendOnlyAHeadline(socket));

            Ran ran = judge(folder, "judge", file("accepted/solution.py"));

            stopping.join();
            assertThat(ran.exit()).isZero();
            assertThat(ran.out())
                    .startsWith("✓ Accepted by the server\n")
                    .containsOnlyOnce("✓ Accepted")
                    .contains("Two Sum");
        }
    }

    private static void sendOnlyAHeadline(ServerSocket socket) {
        try (Socket connection = socket.accept()) {
            var response = connection.getOutputStream();
            response.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            new RemoteCommandOutput(response).out().println("✓ Accepted by the server");
            connection.shutdownOutput();
            var _ = connection.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
