package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A program's limits, and what's left after it.
class LandlockLifecycleTest extends LandlockFixture {
    private static final String FILL = "'x' * " + PythonRepl.SCRATCH_BYTES;

    @Test
    void eachSandboxHasItsOwnLimitOnThreadsAndProcesses() throws IOException {
        PythonRepl program = confined();
        PythonRepl neighbor = confined();
        assertWorks(program, "daemon()");
        assertThat(Integer.valueOf(program.eval("threads(20)"))).isEqualTo(PythonRepl.TASKS_MAX - 2);
        assertThat(program.eval("child()")).isEqualTo("EAGAIN");
        assertThat(Integer.valueOf(neighbor.eval("threads(20)"))).isEqualTo(PythonRepl.TASKS_MAX - 1);
        assertThat(unconfined().eval("threads(20)")).isEqualTo("20");
    }

    @Test
    void finishedChildrenDoNotCountTowardTheLimit() throws IOException {
        assertThat(confined().eval("len([os.waitpid(os.fork() or os._exit(0), 0) for _ in range(20)])"))
                .isEqualTo("20");
    }

    @Test
    void onlyAProgramOverItsMemoryLimitIsKilled() throws Exception {
        PythonRepl program = confined();
        String allocateHalf = "kept.append(b'x' * " + PythonRepl.MEMORY_BYTES / 2 + ")";
        assertWorks(program, allocateHalf);
        assertThat(program.process().memoryBytesMax()).isPositive();
        assertThat(program.eval("'alive'")).isEqualTo("alive");

        program.eval(allocateHalf);
        assertThat(program.process().await().outOfMemory()).isTrue();
    }

    @Test
    void memoryThatChildrenShareWithTheirParentCountsOnce() throws Exception {
        PythonRepl program = confined();
        assertWorks(program, "kept.append(b'x' * " + PythonRepl.MEMORY_BYTES / 2 + ")");
        assertWorks(program, "child() and child()");

        assertThat(program.process().memoryBytesMax()).isGreaterThan(PythonRepl.MEMORY_BYTES);
        assertThat(program.eval("'alive'")).isEqualTo("alive");
    }

    @Test
    void aProgramWithRoomForThousandsOfProcessesRunsPipelines() throws Exception {
        String script = "for i in 1 2 3 4 5 6 7 8 9 10; do : | : | : | :; done; ulimit -p 2>/dev/null || ulimit -u";
        var spec = new SandboxSpec(
                List.of("/bin/sh", "-c", script), List.of(), Optional.empty(), Map.of(), 64 << 20, 4_096, 512, 512);
        try (SandboxedProcess process = sandbox.start(spec)) {
            assertThat(process.errors()).isEmpty();
            assertThat(process.output()).asString(StandardCharsets.UTF_8).matches("\\d+\n");
        }
    }

    @Test
    void aFullTemporaryFolderTakesNoNewFilesUntilThereIsRoom() throws IOException {
        PythonRepl program = confined();
        for (String name : List.of("'big'", "b'\\xff'")) { // Java can't decode the second
            assertWorks(program, "write(" + name + ", " + FILL + ")");
            assertThat(program.eval("write('more')")).as(name).isEqualTo("ENOSPC");
            assertThat(program.scratch().resolve("more")).doesNotExist();
            assertWorks(program, "os.remove(" + name + ") or write('more') or os.remove('more')");
        }
    }

    @Tag("long")
    @Test
    void emptyFilesFillTheTemporaryFolderToo() throws IOException {
        PythonRepl program = confined();
        assertThat(program.eval("[write(str(i), '') for i in range(1100)]")).isEqualTo("ENOSPC");
        assertThat(program.eval("len(os.listdir())")).isEqualTo("1000");
    }

    @Tag("long")
    @Test
    void filesThatComeAndGoDoNotHideAFullFolder() throws Exception {
        PythonRepl writer = unconfined();
        var scratch = new ScratchFolder(writer.scratch(), PythonRepl.SCRATCH_BYTES);
        assertWorks(writer, "write('big', " + FILL + ") or [write(str(i), '') for i in range(100)]");
        assertWorks(writer, "(renames := (os.rename(str(i), str(i + 100)) for i in range(10**9)))");
        assertWorks(writer, "_thread.start_new_thread(any, (renames,))");
        for (int i = 0; i < 500; i++) {
            assertThat(scratch.fullness()).isEqualTo(1);
        }
    }

    @Test
    void aProgramThatGrowsAnOpenFileFarPastTheLimitIsKilled() throws Exception {
        PythonRepl program = confined();
        program.eval("write('big', " + FILL + " * 3)");
        assertThat(program.process().await()).isEqualTo(new ExitStatus(137, false));
    }

    /// Root can list any folder, but not through a path that's too long.
    @Test
    void theTemporaryFolderIsDeletedWhateverIsInIt() throws Exception {
        for (String contents : List.of(
                "os.mkdir('a') or write('a/b')",
                "os.mkdir('a', 0o300) or write('a/b')",
                "[os.mkdir('a' * 250) or os.chdir('a' * 250) for _ in range(20)]")) {
            PythonRepl program = confined();
            Path scratch = program.scratch();
            program.eval(contents);
            assertThat(scratch).isNotEmptyDirectory();
            program.process().close();
            await("deleted after " + contents, () -> Files.notExists(scratch));
        }
    }

    private static long daemonOf(PythonRepl program) throws IOException {
        long pid = Long.parseLong(program.eval("daemon()"));
        assertThat(isRunning(pid)).isTrue();
        return pid;
    }

    @Test
    void aDetachedChildEndsWithItsLeaderOrItsSandbox() throws Exception {
        PythonRepl exiting = confined();
        PythonRepl closed = confined();
        long ofExiting = daemonOf(exiting);
        long ofClosed = daemonOf(closed);
        long ofRunning = daemonOf(confined());

        assertThat(exiting.eval("os._exit(3)")).isEqualTo("ended");
        assertThat(exiting.process().await().status()).isEqualTo(3);
        await("ends with its leader", () -> !isRunning(ofExiting));
        assertThat(isRunning(ofClosed)).isTrue();

        closed.process().close();
        await("ends when its leader is closed", () -> !isRunning(ofClosed));
        assertThat(isRunning(ofRunning)).isTrue();

        sandbox.close();
        await("ends when the sandbox is closed", () -> !isRunning(ofRunning));
    }

    private void runBriefly() throws Exception {
        SandboxSpec spec = SandboxSpec.shell(Path.of("/bin/sh"), ": > file", new SharedLibraries(cache), 1024);
        try (SandboxedProcess process = sandbox.start(spec)) {
            assertThat(process.await().status()).isZero();
        }
        SandboxSpec broken = spec.with(SandboxSpec.Mount.same(folder.resolve("missing")));
        assertThatIOException().isThrownBy(() -> sandbox.start(broken));
    }

    private static Stream<Path> entries(String folder) {
        return Stream.of(Objects.requireNonNull(new File(folder).listFiles())).map(File::toPath);
    }

    /// Pipes, rulesets and seccomp listeners, the sandbox's threads, and temporary folders.
    private static Set<Object> resources() throws IOException {
        var held = new HashSet<Object>(entries(cache + "/builds").toList());
        for (Path descriptor : entries("/proc/self/fd").toList()) {
            try {
                held.add(descriptor + " " + Files.readSymbolicLink(descriptor));
            } catch (IOException _) {
                // it has just been closed
            }
        }
        held.removeIf(each -> each instanceof String link && link.endsWith(".jar"));
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("supervisor|restricted|reaper-.*"))
                .forEach(held::add);
        return held;
    }

    @Tag("long")
    @Test
    void manyStartsLeaveNoDescriptorThreadOrFolder() throws Exception {
        runBriefly();
        Set<Object> before = resources();
        PythonRepl running = confined();
        assertThat(before.containsAll(resources())).isFalse();
        running.process().close();
        for (int i = 0; i < 50; i++) {
            runBriefly();
        }
        await("everything is released", () -> before.containsAll(resources()));
    }

    /// The different sets of restrictions among a process's threads.
    private static Set<String> restrictions(long pid) {
        var found = new HashSet<String>();
        for (Path thread : entries("/proc/" + pid + "/task").toList()) {
            try {
                found.add(Files.readAllLines(thread.resolve("status"), StandardCharsets.ISO_8859_1).stream()
                        .filter(line -> line.matches("(NoNewPrivs|Seccomp|Cap).*"))
                        .collect(Collectors.joining(" ")));
            } catch (IOException _) {
                // the thread has ended
            }
        }
        return found;
    }

    @Test
    void noThreadOfTheServerStaysRestricted() throws IOException {
        long program = confined().process().pid();
        assertThat(restrictions(ProcessHandle.current().pid()))
                .hasSize(1)
                .doesNotContainAnyElementsOf(restrictions(program));
    }

    /// A server that starts programs from virtual threads while all carrier threads are busy, so that waking one
    /// creates a carrier. It prints the ids of a program and of its detached child.
    static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws Exception {
            Sandbox sandbox = open(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
            var stdin = new FileInputStream(FileDescriptor.in); // unlike System.in, it blocks the carrier
            for (int i = 0; i < 5; i++) {
                var start = new FutureTask<>(() -> new PythonRepl(sandbox, Optional.empty()));
                Thread starter = Thread.startVirtualThread(start);
                while (starter.getState() == Thread.State.RUNNABLE) {
                    Thread.onSpinWait();
                }
                Thread.startVirtualThread(new FutureTask<>(stdin::read));
                start.get().process().close();
            }
            var program = new PythonRepl(sandbox, Optional.empty());
            System.out.println(program.process().pid() + " " + program.eval("daemon()"));
            program.eval("time.sleep(600)");
        }
    }

    @Tag("long")
    @Test
    void aBusyServerStaysUnrestrictedAndLeavesNothingRunningWhenKilled() throws Exception {
        Process server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djdk.virtualThreadScheduler.parallelism=32",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName(),
                        folder.toString(),
                        Integer.toString(abiMax))
                .redirectError(folder.resolve("errors").toFile())
                .start();
        List<Long> pids;
        try (BufferedReader output = server.inputReader()) {
            String line = output.readLine();
            assertThat(line).as(Files.readString(folder.resolve("errors"))).isNotNull();
            pids = Stream.of(line.split(" ")).map(Long::valueOf).toList();
            assertThat(pids).allMatch(LandlockFixture::isRunning);
            assertThat(restrictions(server.pid())).hasSize(1);
        } finally {
            server.destroyForcibly();
        }
        await("nothing outlives the server", () -> pids.stream().noneMatch(LandlockFixture::isRunning));
    }
}
