package onsite.labs.maelstrom;

import java.time.Duration;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// Runs tasks on one thread, in order of their due time, so a response that arrived before its timeout counts even if
/// the loop has fallen behind. Any thread may add tasks.
final class EventLoop {
    private final long began = System.nanoTime();
    private final AtomicLong added = new AtomicLong();
    private final DelayQueue<Task> tasks = new DelayQueue<>();

    private record Task(long due, long number, Runnable work) implements Delayed {
        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - System.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed delayed) {
            Task other = (Task) delayed;
            return due == other.due ? Long.compare(number, other.number) : Long.signum(due - other.due);
        }
    }

    /// Nanoseconds since the loop was created.
    long now() {
        return System.nanoTime() - began;
    }

    void after(long nanos, Runnable work) {
        tasks.add(new Task(System.nanoTime() + nanos, added.incrementAndGet(), work));
    }

    void runUntil(BooleanSupplier done) throws InterruptedException {
        while (!done.getAsBoolean()) {
            tasks.take().work().run();
        }
    }

    void runFor(Duration time) throws InterruptedException {
        long end = now() + time.toNanos();
        after(time.toNanos(), () -> {});
        runUntil(() -> now() >= end);
    }
}
