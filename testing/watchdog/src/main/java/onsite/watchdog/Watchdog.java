package onsite.watchdog;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Halts the process when no test has started or finished for `watchdog.seconds`. It leaves the
/// test's name and a thread dump in `hung-PID.txt`, in the folder `test.reports`.
///
/// JUnit's own timeouts only interrupt, and don't cover dynamic tests or static initializers. Only
/// `./check` sets the limit, so benchmarks and debuggers can take their time.
public final class Watchdog implements TestExecutionListener {
    private final long seconds = Long.getLong("watchdog.seconds", 0);
    private final List<TestIdentifier> running = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("test watchdog").daemon().factory());
    private @Nullable Future<?> alarm;

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        running.add(test);
        resetAlarm();
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        running.remove(test);
        resetAlarm();
    }

    private void resetAlarm() {
        if (alarm != null) {
            alarm.cancel(false);
        }
        if (seconds > 0 && !running.isEmpty()) {
            alarm = timer.schedule(this::halt, seconds, TimeUnit.SECONDS);
        }
    }

    private synchronized void halt() {
        try {
            writeReport();
        } catch (IOException e) {
            System.err.println("A test hung, and its report couldn't be written: " + e);
        } finally {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            Runtime.getRuntime().halt(1);
        }
    }

    private void writeReport() throws IOException {
        Path report = Path.of(System.getProperty("test.reports", ""))
                .resolve("hung-" + ProcessHandle.current().pid() + ".txt")
                .toAbsolutePath();
        // Unlike Thread.getAllStackTraces, this includes virtual threads.
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(report.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
        List<String> names = running.stream()
                .filter(test -> test.getParentId().isPresent())
                .map(TestIdentifier::getDisplayName)
                .toList();
        Files.writeString(
                report,
                "failed, because it hung for %d s: %s%n%s"
                        .formatted(seconds, String.join(" > ", names), Files.readString(report)));
    }
}
