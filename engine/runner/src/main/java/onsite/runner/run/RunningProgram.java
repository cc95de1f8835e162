package onsite.runner.run;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import onsite.runner.sandbox.ExitStatus;
import onsite.runner.sandbox.SandboxedProcess;

/// A running program of a [ProgramGroup], with its streams. It's killed if it exceeds its [RunLimits].
///
/// Its standard output must be consumed, through [#output], [#capture], or [#passTo].
public final class RunningProgram implements AutoCloseable {
    /// The longest delay between a process closing its output and our seeing it exit, even on a busy machine.
    private static final long ENDING_MILLIS = 2_000;

    private final LaunchSpec launch;
    private final String mark;
    private final SandboxedProcess process;
    private final LimitWatchdog watch;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final List<Thread> readers = new ArrayList<>();
    private final Thread watching;

    /// @param mark the marker before each of the program's reports
    /// @param watchesMemory whether to poll memory, because the kernel doesn't limit it
    RunningProgram(LaunchSpec launch, String mark, SandboxedProcess process, boolean watchesMemory) {
        this.launch = launch;
        this.mark = mark;
        this.process = process;
        RunLimits allowance = launch.allowance();
        process.beginMemoryMeasurement();
        this.watch = new LimitWatchdog(
                process, allowance.cpu(), allowance.wall(), watchesMemory ? allowance.memoryBytes() : 0);
        this.watching = Thread.ofPlatform().daemon().name("watch").start(watch::keep);
        readers.add(Thread.ofPlatform().daemon().name("errors").start(() -> keep(process.errors(), errors)));
    }

    public OutputStream input() {
        return process.input();
    }

    public InputStream output() {
        return process.output();
    }

    /// Captures the output for [#await].
    public void capture() {
        readers.add(Thread.ofPlatform().daemon().name("output").start(() -> keep(process.output(), output)));
    }

    /// Reads to the end, keeps the allowed amount, and kills a process that writes more.
    private void keep(InputStream in, ByteArrayOutputStream kept) {
        byte[] buffer = new byte[1 << 16];
        long total = 0;
        try {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                total += n;
                if (total > launch.allowance().outputBytes()) {
                    watch.end(RunLog.Ending.OUTPUT);
                } else {
                    kept.write(buffer, 0, n);
                }
            }
        } catch (IOException e) {
            // it was killed during the read; keep what arrived
        }
    }

    /// Notified of a program's writes and exit before its peer sees them.
    public interface Listener {
        /// The program wrote something.
        void spoke();

        /// The program exited with this status. Its peer hasn't seen EOF yet.
        void ended(int status);
    }

    /// Pipes this program's output to another program. Keeps reading after the other one has exited, so that a
    /// broken pipe can't kill a program just because its reader finished first.
    ///
    /// If this one closes its output but keeps running, perhaps to read what the other still writes, the other one
    /// gets EOF without waiting for the exit.
    ///
    /// @param bytesMax this program is killed if it writes more
    /// @return the pump thread, which ends after this program
    public Thread passTo(RunningProgram other, long bytesMax, Listener listener) {
        return Thread.ofPlatform().daemon().name("pump").start(() -> {
            handOver(other, bytesMax, listener);
            if (keepsRunning()) {
                closeQuietly(other.input());
            }
            tell(listener);
            closeQuietly(other.input());
        });
    }

    /// Whether it's still running a moment after it closed its output.
    private boolean keepsRunning() {
        return process.onExit()
                .copy()
                .thenApply(it -> false)
                .completeOnTimeout(true, ENDING_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private void tell(Listener listener) {
        try {
            listener.ended(process.await().status());
        } catch (InterruptedException e) {
            process.kill(); // nobody waits for it any longer
        }
    }

    private void handOver(RunningProgram other, long bytesMax, Listener listener) {
        byte[] buffer = new byte[1 << 16];
        long total = 0;
        boolean heard = true;
        try (InputStream in = process.output()) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                total += n;
                if (total > bytesMax) {
                    watch.end(RunLog.Ending.OUTPUT);
                }
                listener.spoke();
                heard = heard && passed(other.input(), buffer, n);
            }
        } catch (IOException e) {
            // it was killed during the read
        }
    }

    private static boolean passed(OutputStream out, byte[] buffer, int length) {
        try {
            out.write(buffer, 0, length);
            out.flush();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void closeQuietly(OutputStream out) {
        try {
            out.close();
        } catch (IOException e) {
            // its reader is gone
        }
    }

    /// Resets the time limits for a new task, to the full [RunLimits].
    public void renew() {
        watch.restart(launch.allowance().cpu());
    }

    /// CPU time used so far.
    public long cpuNanos() {
        return process.cpuNanos();
    }

    /// Whether any of its threads is running or waiting for a CPU. False if the system doesn't tell.
    public boolean isAwake() {
        return process.isAwake();
    }

    /// Completes with its exit status.
    public CompletableFuture<Integer> ended() {
        return process.onExit().thenApply(Process::exitValue);
    }

    /// Kills it immediately, like a crash.
    public void kill() {
        process.kill();
    }

    /// Waits for it to exit.
    public StdioRun await() throws InterruptedException {
        ExitStatus exit = process.await();
        long cpuMicros = watch.unansweredCpuNanos() / 1_000;
        long memory = process.memoryBytesMax();
        process.kill(); // what it left running holds the streams open no longer
        for (Thread reader : readers) {
            reader.join(); // too much output may be seen after the end only
        }
        RunLog.Ending ended = watch.finish();
        watching.join();
        var said = new CapturedOutput(errors.toByteArray());
        boolean reports = launch.feedback().isPresent();
        return new StdioRun(
                ended == RunLog.Ending.DIED && exit.status() == 0 ? RunLog.Ending.COMPLETE : ended,
                exit,
                new CapturedOutput(output.toByteArray()),
                reports ? OutputFdShellWrapper.withoutReports(said, mark) : said,
                reports ? OutputFdShellWrapper.reports(said, mark) : Map.of(),
                cpuMicros,
                memory);
    }

    @Override
    public void close() {
        process.close();
        var _ = watch.finish();
    }
}
