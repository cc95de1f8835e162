package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs each test with Landlock's first version and with this kernel's newest. It uses no cgroups, which would hide a
/// fault in the sandbox's own limits and cleanup.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ParameterizedClass(name = "up to version {0}")
@ValueSource(ints = {1, Integer.MAX_VALUE})
abstract class LandlockFixture {
    /// How an older kernel or a simpler file system answers a control.
    static final Set<String> UNSUPPORTED = Set.of("ENOSYS", "ENOTSUP", "EOPNOTSUPP", "ENOTTY");

    @TempDir
    static Path cache;

    @TempDir
    Path folder;

    @Parameter
    int abiMax;

    Sandbox sandbox;

    /// Runs the controls, which show that an action works without Landlock.
    private Sandbox host;

    @BeforeEach
    void open() {
        host = new HostProcesses(cache, Optional.empty());
        sandbox = host;
        assumeTrue(OS.LINUX.isCurrentOs() && LandlockRuleset.abi() >= 1, "needs Landlock");
        assumeTrue(Files.isExecutable(PythonRepl.PYTHON), "needs the system's Python");
        sandbox = open(cache, abiMax);
    }

    static Sandbox open(Path cache, int abiMax) {
        String before = System.getProperty(SandboxSelector.ONLY, "");
        System.setProperty(SandboxSelector.ONLY, "landlock+rlimits");
        try {
            var complaints = new ArrayList<String>();
            return Landlock.open(cache, new SharedLibraries(cache), abiMax, complaints)
                    .orElseThrow(() -> new AssertionError(complaints));
        } finally {
            System.setProperty(SandboxSelector.ONLY, before);
        }
    }

    @AfterEach
    void close() {
        sandbox.close();
        host.close();
    }

    PythonRepl confined(Path... readable) throws IOException {
        return new PythonRepl(sandbox, Optional.empty(), readable);
    }

    PythonRepl unconfined() throws IOException {
        return new PythonRepl(host, Optional.empty());
    }

    static void assertRefused(PythonRepl program, String action) throws IOException {
        assertThat(program.eval(action)).as(action).matches("E[A-Z]+");
    }

    static void assertWorks(PythonRepl program, String action) throws IOException {
        assertThat(program.eval(action)).as(action).doesNotMatch("(?s)E[A-Z]+|ended.*");
    }

    /// False for a zombie, too: nobody may be there to reap an orphan.
    static boolean isRunning(long pid) {
        try {
            return !Files.readString(Path.of("/proc/" + pid + "/status"), StandardCharsets.ISO_8859_1)
                    .contains("\nState:\tZ");
        } catch (IOException _) {
            return false;
        }
    }

    static void await(String condition, Callable<Boolean> holds) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!holds.call()) {
            assertThat(deadline - System.nanoTime()).as(condition).isPositive();
            LockSupport.parkNanos(5_000_000);
        }
    }
}
