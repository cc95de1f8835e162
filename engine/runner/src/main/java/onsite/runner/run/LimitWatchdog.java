package onsite.runner.run;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import onsite.runner.sandbox.SandboxedProcess;

/// A watchdog that kills a run for exceeding its CPU time per test, its wall time, or a memory limit that the kernel
/// doesn't enforce.
///
/// It sleeps until the earliest moment at which a limit could be reached (with all cores busy), checks, and sleeps
/// again. There is no fixed polling interval, so it's as precise as the clock.
final class LimitWatchdog {
    private static final long NAP_NANOS_MIN = 1_000_000;
    private static final long READING_NANOS = 5_000_000;
    private static final long HELD_UP_NAP_NANOS = 50_000_000;
    private static final long READER_LAG_NANOS = 1_000_000_000;
    private static final int WALLS_EXTRA_MAX = 3;
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    private final SandboxedProcess process;
    private long cpuNanosPerTest;
    private final long wallNanos;
    private final long memoryBytes;
    private long start = System.nanoTime();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private long cpuNanosAtStart;
    private long cpuNanosAtTest;
    private long readAt = start;
    private long cpuNanosLast = Long.MAX_VALUE;
    private volatile long heardAt = start - READER_LAG_NANOS;
    private boolean over;
    private RunLog.Ending ending = RunLog.Ending.DIED;

    /// @param memoryBytes the limit to poll for; 0 if the kernel enforces it
    LimitWatchdog(SandboxedProcess process, Duration cpuPerTest, Duration wall, long memoryBytes) {
        this.process = process;
        this.cpuNanosPerTest = cpuPerTest.toNanos();
        this.wallNanos = wall.toNanos();
        this.memoryBytes = memoryBytes;
        this.cpuNanosAtStart = process.cpuNanos();
        this.cpuNanosAtTest = cpuNanosAtStart;
    }

    /// Runs until [#end], on its own thread.
    void keep() {
        lock.lock();
        try {
            while (!over) {
                long nap = Math.max(NAP_NANOS_MIN, look());
                if (!over) {
                    var _ = changed.awaitNanos(memoryBytes > 0 ? Math.min(nap, 20 * NAP_NANOS_MIN) : nap);
                }
            }
        } catch (InterruptedException | UncheckedIOException e) {
            process.kill(); // unwatched code does not run
        } finally {
            lock.unlock();
        }
    }

    /// @return nanoseconds until the earliest moment at which a limit can be reached
    private long look() {
        long cpu = process.cpuNanos();
        long cpuLeft = cpuNanosPerTest - (cpu - cpuNanosAtTest);
        long lastLeft = cpuNanosLast - cpu;
        long wallLeft = wallLeft(cpu);
        if (lastLeft <= 0) {
            kill(RunLog.Ending.FAILED);
        } else if (cpuLeft <= 0) {
            kill(RunLog.Ending.CPU);
        } else if (wallLeft <= 0) {
            kill(RunLog.Ending.WALL);
        } else if (memoryBytes > 0 && process.memoryBytesMax() > memoryBytes) {
            kill(RunLog.Ending.MEMORY);
        }
        return Math.min(Math.min(cpuLeft, lastLeft) / CORES, wallLeft);
    }

    /// The remaining wall time. Time spent waiting for a CPU doesn't count, because a starved process isn't
    /// sleeping. This still terminates: sooner or later the process gets a CPU and uses up its CPU time.
    ///
    /// A process's statistics don't show hypervisor steal time or page fault waits. So a process that is still
    /// awake gets extra time, up to a limit, until it sleeps or its CPU time reaches the wall-clock limit. So
    /// does one whose output is still arriving: it may be blocked only because our reader is behind.
    private long wallLeft(long cpu) {
        long left = wallNanos - (System.nanoTime() - start);
        if (left <= 0) {
            left += process.starvedNanos();
        }
        boolean isHeldUp = left <= 0
                && -left < WALLS_EXTRA_MAX * wallNanos
                && cpu - cpuNanosAtStart < wallNanos
                && (process.isAwake() || System.nanoTime() - heardAt < READER_LAG_NANOS);
        return isHeldUp ? HELD_UP_NAP_NANOS : left;
    }

    private void kill(RunLog.Ending reason) {
        ending = reason;
        over = true;
        process.kill();
    }

    /// Kills the process for a reason detected elsewhere.
    void end(RunLog.Ending reason) {
        lock.lock();
        try {
            if (!over) {
                kill(reason);
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Restarts the CPU clock for the next test. The baseline may be a few milliseconds old, because reading the
    /// CPU time takes longer than most tests.
    void answered() {
        lock.lock();
        try {
            long now = System.nanoTime();
            if (now - readAt >= READING_NANOS) {
                readAt = now;
                cpuNanosAtTest = process.cpuNanos();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Notes that output has arrived.
    void heard() {
        heardAt = System.nanoTime();
    }

    /// Marks the run as failed: from now on, all remaining tests share one test's CPU limit.
    void failed() {
        lock.lock();
        try {
            if (cpuNanosLast == Long.MAX_VALUE) {
                cpuNanosLast = process.cpuNanos() + cpuNanosPerTest;
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Resets the wall and CPU clocks for another program in the same process.
    void restart(Duration cpuPerTest) {
        lock.lock();
        try {
            cpuNanosPerTest = cpuPerTest.toNanos();
            cpuNanosAtStart = process.cpuNanos();
            cpuNanosAtTest = cpuNanosAtStart;
            start = System.nanoTime();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /// Stops watching.
    ///
    /// @return the reason for the end: `DIED` unless we killed the process
    RunLog.Ending finish() {
        lock.lock();
        try {
            over = true;
            changed.signal();
            return ending;
        } finally {
            lock.unlock();
        }
    }

    /// CPU time since the last answer, in nanoseconds.
    long unansweredCpuNanos() {
        lock.lock();
        try {
            return Math.max(0, process.cpuNanos() - cpuNanosAtTest);
        } finally {
            lock.unlock();
        }
    }
}
