package onsite.harness;

import java.lang.management.ThreadMXBean;

/// A stopwatch for the current thread's CPU time.
final class CpuClock {
    private final ThreadMXBean threads;
    private long nanos;
    private long since;
    private boolean running;

    CpuClock(ThreadMXBean threads) {
        this.threads = threads;
    }

    void start() {
        running = true;
        since = threads.getCurrentThreadCpuTime();
    }

    void stop() {
        nanos = nanos();
        running = false;
    }

    /// The accumulated time, including the current interval if the clock is running.
    long nanos() {
        return running ? nanos + threads.getCurrentThreadCpuTime() - since : nanos;
    }
}
