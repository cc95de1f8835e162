package onsite.runner.sandbox;

import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Kills a process unless it's closed within a timeout. Closing cancels the timer, so a one-minute deadline doesn't
/// keep a short-lived process in memory.
///
/// Time that the process spent waiting for a CPU doesn't count, up to a limit.
public final class ProcessDeadline implements AutoCloseable {
    private static final int WALL_FACTOR = 8;

    private final AtomicBoolean decided = new AtomicBoolean();
    private final long nanosMax;
    private final long began = System.nanoTime();
    private final long starvedBefore;
    private volatile Future<?> killing;
    private volatile boolean passed;

    public ProcessDeadline(SandboxedProcess process, long seconds) {
        nanosMax = TimeUnit.SECONDS.toNanos(seconds);
        starvedBefore = process.starvedNanos();
        killing = after(nanosMax, process);
    }

    private Future<?> after(long nanos, SandboxedProcess process) {
        return ForkJoinPool.commonPool().schedule(() -> pass(process), nanos, TimeUnit.NANOSECONDS);
    }

    private void pass(SandboxedProcess process) {
        long elapsed = System.nanoTime() - began;
        long starved = Math.min(elapsed, process.starvedNanos() - starvedBefore);
        long left = nanosMax - (elapsed - starved);
        if (left > 0 && elapsed < WALL_FACTOR * nanosMax && !decided.get()) {
            killing = after(left, process);
        } else if (decided.compareAndSet(false, true)) {
            passed = true;
            process.kill();
        }
    }

    /// Whether the deadline expired and killed the process.
    public boolean passed() {
        return passed;
    }

    /// Cancels the deadline.
    @Override
    public void close() {
        decided.set(true);
        killing.cancel(false);
    }
}
