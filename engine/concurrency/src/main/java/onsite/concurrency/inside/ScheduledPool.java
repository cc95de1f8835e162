package onsite.concurrency.inside;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/// A `ScheduledExecutorService` on virtual time. The JDK's would wait in real time.
final class ScheduledPool extends AbstractExecutorService implements ScheduledExecutorService {
    private final ExecutorService pool;

    /// The number of tasks that aren't due yet. They still run after `shutdown`, unless they're periodic.
    private int coming;

    private boolean isShutdown;

    /// @param pool runs the tasks once they're due
    ScheduledPool(ExecutorService pool) {
        this.pool = pool;
    }

    private final class Scheduled<T> extends FutureTask<T> implements ScheduledFuture<T> {
        private final long periodNanos;
        private long at;

        /// @param periodNanos 0 to run once
        Scheduled(Callable<T> task, long delayNanos, long periodNanos) {
            super(task);
            this.periodNanos = periodNanos;
            this.at = ControlledExecution.current.nanos + delayNanos;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(at - ControlledExecution.current.nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }

        private boolean isObsolete() {
            return isDone() || isShutdown && periodNanos > 0;
        }

        private Scheduled<T> start() {
            coming++;
            ControlledExecution.current.threads.later(at - ControlledExecution.current.nanos, this::isObsolete, () -> {
                pool.execute(this::runWhenDue);
                arrived();
            });
            return this;
        }

        private void runWhenDue() {
            if (periodNanos == 0) {
                run();
            } else if (runAndReset()) {
                at += periodNanos;
                var _ = start();
            }
        }
    }

    private void arrived() {
        coming--;
        if (isShutdown && coming == 0) {
            pool.shutdown();
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return schedule(Executors.callable(task), delay, unit);
    }

    @Override
    public <T> ScheduledFuture<T> schedule(Callable<T> task, long delay, TimeUnit unit) {
        return new Scheduled<>(task, unit.toNanos(delay), 0).start();
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return new Scheduled<>(Executors.callable(task), unit.toNanos(delay), unit.toNanos(period)).start();
    }

    /// Same as a fixed rate: tasks take no virtual time unless they sleep.
    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long pause, TimeUnit unit) {
        return scheduleAtFixedRate(task, delay, pause, unit);
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    @Override
    public void shutdown() {
        isShutdown = true;
        if (coming == 0) {
            pool.shutdown();
        }
    }

    @Override
    public List<Runnable> shutdownNow() {
        isShutdown = true;
        return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(time, unit);
    }
}
