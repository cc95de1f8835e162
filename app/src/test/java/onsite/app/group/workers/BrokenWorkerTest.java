package onsite.app.group.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.ServerProcess;
import onsite.app.SmallDisk;
import onsite.app.TestContent;
import onsite.app.TestGroup;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.JudgeJobQueue;
import onsite.app.platform.web.Role;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.runner.sandbox.ExecutableFinder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Real workers with real faults. Each worker has its own mount namespace, so a fault reaches nobody else.
@Tag("slow")
@Timeout(600)
class BrokenWorkerTest {
    private static final String FAILING_PROGRAM = "#!/bin/sh\nexit 1\n";

    @TempDir
    private Path folder;

    private final List<Worker> workers = new ArrayList<>();
    private TestGroup group;
    private String database;
    private ApiClient ada;

    private record Worker(Process process, Path log) {
        void run(String... command) throws Exception {
            var words = new ArrayList<>(List.of("nsenter", "--mount", "--target", Long.toString(process.pid())));
            words.addAll(List.of(command));
            assertThat(new ProcessBuilder(words).inheritIO().start().waitFor()).isZero();
        }

        void replace(Path file, Path with) throws Exception {
            run("mount", "--bind", with.toString(), file.toString());
        }

        void restore(Path file) throws Exception {
            run("umount", "--lazy", file.toString());
        }
    }

    @BeforeEach
    void start() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --mount true").start().waitFor() == 0);
        group = TestGroup.start(
                Files.createDirectory(folder.resolve("server")), Map.of("ONSITE_JUDGING", "no"), Clock.systemUTC());
        database = group.asWorker();
        ada = group.signedIn("Ada");
    }

    @AfterEach
    void stop() throws Exception {
        for (Worker worker : workers) {
            worker.process().destroy();
            worker.process().waitFor();
            System.err.print(Files.readString(worker.log()));
        }
        if (group != null) {
            group.close();
        }
    }

    /// @param options for the JVM
    private Worker worker(String name, String... options) throws IOException {
        Path log = folder.resolve(name + ".log");
        Process process = ServerProcess.command(
                        folder.resolve(name),
                        List.of("unshare", "--mount"),
                        List.of(options),
                        "worker",
                        "--database",
                        database)
                .redirectError(log.toFile())
                .start();
        var worker = new Worker(process, log);
        workers.add(worker);
        assertThat(process.inputReader().readLine()).startsWith("Judging Java");
        return worker;
    }

    private Path program(String text) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "program", ""), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static Path installed(String name) throws IOException {
        Optional<Path> found = ExecutableFinder.find(name);
        assumeTrue(found.isPresent());
        return found.get().toRealPath();
    }

    private SubmissionId submit(Language language) throws Exception {
        Path accepted = TestContent.FEW.resolve("problems/two-sum/submissions/accepted");
        return submit(language, Files.readString(accepted.resolve(language.fileName())));
    }

    private SubmissionId submit(Language language, String source) throws Exception {
        String body = new ObjectMapper()
                .writeValueAsString(Map.of("problem", "two-sum", "language", language.id(), "source", source));
        var response = ada.post("/api/v1/submissions?wait=false", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        return new SubmissionId(ApiClient.json(response).path("id").asText());
    }

    private Optional<Judgement> judgement(SubmissionId id) {
        return group.store().submissions().find(id).orElseThrow().judgement();
    }

    private Verdict verdict(SubmissionId id) throws InterruptedException {
        while (new JudgeJobQueue(group.store()).has(id)) {
            Thread.sleep(50);
        }
        return judgement(id).orElseThrow().verdict();
    }

    private JsonNode awaitHealth(Predicate<JsonNode> condition) throws Exception {
        while (true) {
            var response = group.nobody().get("/health");
            assertThat(response.statusCode()).isEqualTo(200);
            JsonNode health = ApiClient.json(response);
            assertThat(health.path("status").asText()).isEqualTo("up");
            if (condition.test(health)) {
                return health;
            }
            Thread.sleep(50);
        }
    }

    /// Waits until `/health` has a fault, which must be this one, while the submission is still waiting.
    private JsonNode assertStopped(Worker worker, SubmissionId waiting, String fault) throws Exception {
        JsonNode health =
                awaitHealth(it -> it.has("faults") || judgement(waiting).isPresent());
        assertThat(judgement(waiting)).isEmpty();
        assertThat(health.path("faults")).singleElement().satisfies(sentence -> {
            assertThat(sentence.asText()).matches("Worker \\w+ " + Pattern.quote(fault));
            assertThat(worker.log()).content().contains(sentence.asText());
        });
        return health;
    }

    private void assertRecovers(SubmissionId waiting) throws Exception {
        assertThat(verdict(waiting)).isEqualTo(Verdict.ACCEPTED);
        awaitHealth(it -> !it.has("faults") && !it.has("warning"));
    }

    @Test
    void aBrokenToolchainStopsOnlyItsLanguageUntilItWorksAgain() throws Exception {
        var nodes = new HashSet<>(Set.of(installed("node")));
        for (Path node : ExecutableFinder.all("node")) {
            nodes.add(node.toRealPath());
        }
        Worker worker = worker("worker");
        for (Path node : nodes) {
            worker.replace(node, program(FAILING_PROGRAM));
        }

        SubmissionId waiting = submit(Language.TYPESCRIPT);
        JsonNode health = assertStopped(
                worker,
                waiting,
                "takes no TypeScript jobs, because its TypeScript toolchain is missing or doesn't start.");
        assertThat(health.path("workers").asInt()).isOne();
        assertThat(verdict(submit(Language.PYTHON))).isEqualTo(Verdict.ACCEPTED);

        for (Path node : nodes) {
            worker.restore(node);
        }
        assertRecovers(waiting);
    }

    @Tag("long")
    @Test
    void aCompilerThatFailsUnnoticedGivesNoCompileErrorAndAnotherWorkerJudges() throws Exception {
        // A compiler may bring its own.
        List<String> query = List.of(installed("g++").toString(), "-print-prog-name=as");
        Path assembler =
                installed(ExecutableFinder.outputOf(query).orElseThrow().strip());
        Worker worker = worker(
                "worker",
                "-Donsite.cxx=" + installed("g++").getFileName(),
                "-Donsite.toolchains=" + folder.resolve("toolchains"));
        assertThat(verdict(submit(Language.CPP, "int main( {"))).isEqualTo(Verdict.COMPILE_ERROR);

        // With the same size and time, it looks like the file that passed the self-test.
        Path lookalike = program(FAILING_PROGRAM + "\n".repeat((int) Files.size(assembler) - FAILING_PROGRAM.length()));
        worker.replace(assembler, Files.setLastModifiedTime(lookalike, Files.getLastModifiedTime(assembler)));

        SubmissionId waiting = submit(Language.CPP);
        assertStopped(worker, waiting, "takes no C++ jobs, because its C++ toolchain fails the self-test.");

        worker("other");
        assertThat(verdict(waiting)).isEqualTo(Verdict.ACCEPTED);
        assertThat(awaitHealth(it -> it.path("workers").asInt() == 2).path("faults"))
                .hasSize(1);

        worker.restore(assembler);
        awaitHealth(it -> !it.has("faults"));
    }

    @Tag("long")
    @Test
    void aSandboxThatStopsStartingStopsEveryLanguage() throws Exception {
        Path bwrap = installed("bwrap");
        Worker worker = worker("worker");
        assertThat(verdict(submit(Language.GO))).isEqualTo(Verdict.ACCEPTED);
        worker.replace(bwrap, program(FAILING_PROGRAM));

        SubmissionId waiting = submit(Language.GO);
        JsonNode health = assertStopped(worker, waiting, "takes no jobs, because its sandbox doesn't start.");
        assertThat(health.path("workers").asInt()).isZero();
        assertThat(health.path("warning").asText()).isEqualTo("Every worker is broken, so submissions have to wait.");
        assertThat(group.signedIn("Root", Role.ADMINISTRATOR).get("/metrics").body())
                .contains("onsite_workers_broken 1.0", "onsite_workers_mismatched 0.0", "onsite_jobs_stranded 1.0");

        worker.restore(bwrap);
        assertRecovers(waiting);
        assertThat(judgement(waiting).orElseThrow().sandbox()).startsWith("bubblewrap");
        assertThat(verdict(submit(Language.PYTHON))).isEqualTo(Verdict.ACCEPTED);
        assertThat(verdict(submit(Language.JAVA))).isEqualTo(Verdict.ACCEPTED);
    }

    @Tag("long")
    @Test
    void aFaultDuringTestGenerationLeavesNothingBehind() throws Exception {
        Path bwrap = installed("bwrap");
        Worker worker =
                worker("worker", "-Donsite.sandbox=bubblewrap", "-Donsite.generated=" + folder.resolve("generated"));
        worker.replace(bwrap, program(FAILING_PROGRAM));

        SubmissionId waiting = submit(Language.PYTHON);
        assertStopped(worker, waiting, "takes no jobs, because its sandbox doesn't start.");

        worker.restore(bwrap);
        assertRecovers(waiting);
    }

    @Tag("long")
    @Test
    void brokenJavaStopsEveryLanguageBecauseItGeneratesTheTests() throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Worker worker = worker("worker", "-Donsite.generated=" + folder.resolve("generated"));
        worker.replace(java, program(FAILING_PROGRAM));

        SubmissionId waiting = submit(Language.PYTHON);
        assertStopped(worker, waiting, "takes no jobs, because its Java toolchain fails the self-test.");

        worker.restore(java);
        assertRecovers(waiting);
    }

    @Tag("long")
    @Test
    void aFullOrReadOnlyDiskStopsTheWorker() throws Exception {
        try (var disk = SmallDisk.mount(Files.createDirectory(folder.resolve("worker")), "100m")) {
            Worker worker =
                    worker("worker", "-Donsite.generated=" + disk.folder().resolve("generated"));

            Path filler = disk.fill();
            SubmissionId waiting = submit(Language.GO);
            assertStopped(worker, waiting, "takes no jobs, because its disk is full.");
            Files.delete(filler);
            assertRecovers(waiting);

            // A file system with open files can't become read-only, but a second mount of it can.
            worker.replace(disk.folder(), disk.folder());
            worker.run("mount", "-o", "remount,bind,ro", disk.folder().toString());
            waiting = submit(Language.CPP);
            assertStopped(worker, waiting, "takes no jobs, because it can't write to its cache.");
            worker.restore(disk.folder());
            assertRecovers(waiting);
        }
    }

    @Tag("long")
    @Test
    void anIdleWorkerNoticesItsFullDisk() throws Exception {
        try (var disk = SmallDisk.mount(Files.createDirectory(folder.resolve("worker")), "100m")) {
            worker("worker");
            disk.fill();

            assertThat(awaitHealth(it -> it.has("faults")).path("faults").toString())
                    .contains("its disk is full");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"bubblewrap", "landlock"})
    void aCandidatesProgramNeverStopsAWorker(String sandbox) throws Exception {
        Worker worker = worker("worker", "-Donsite.sandbox=" + sandbox);
        String fillsTmp = """
            import os, tempfile
            for n in range(100):
                with open(os.path.join(tempfile.gettempdir(), str(n)), "wb") as file:
                    file.write(bytes(1 << 19))
            os._exit(1)
            """;
        String killsItself = "import os\nos.kill(os.getpid(), 9)";
        String blamesSandbox = "import os\nos.write(2, b'bwrap: No space left on device\\n')\nos._exit(1)";

        for (String source : List.of(fillsTmp, killsItself, blamesSandbox)) {
            assertThat(verdict(submit(Language.PYTHON, source))).isNotEqualTo(Verdict.ACCEPTED);
        }
        assertThat(verdict(submit(Language.CPP, "#error No space left on device")))
                .isEqualTo(Verdict.COMPILE_ERROR);

        assertThat(verdict(submit(Language.PYTHON))).isEqualTo(Verdict.ACCEPTED);
        assertThat(worker.log()).content().doesNotContain("takes no");
    }
}
