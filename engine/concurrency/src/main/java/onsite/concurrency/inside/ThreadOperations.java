package onsite.concurrency.inside;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Simulates the methods of [Thread] in an [ControlledExecution]. A thread that the submission creates is never
/// started; a [SimulatedThread] runs its task instead.
final class ThreadOperations {
    private final ControlledExecution run;
    private final IdentityHashMap<Thread, SimulatedThread> started = new IdentityHashMap<>();

    /// Whether [#interrupt(String)] has any effect. It doesn't when calls run sequentially.
    boolean interrupts = true;

    ThreadOperations(ControlledExecution run) {
        this.run = run;
    }

    /// @param me null if a constructor starts it before the program begins
    void start(@Nullable SimulatedThread me, Thread thread) {
        if (started.containsKey(thread)) {
            throw new IllegalThreadStateException();
        }
        if (me != null) {
            run.began(me);
        }
        String name = thread.getName().matches("(Thread-[0-9]+)?") // numbers differ from run to run
                ? nameOfNext(SimulatedThread.Kind.STARTED)
                : thread.getName();
        SimulatedThread worker = run.workers.stream()
                .filter(pooled -> pooled.thread == thread) // its factory is ours
                .findFirst()
                .orElseGet(() -> run.add(name, SimulatedThread.Kind.STARTED, thread));
        started.put(thread, worker);
        worker.thread.start();
        run.changed();
    }

    /// Creates a thread for an executor.
    Thread pooled(Runnable task) {
        return run.add(nameOfNext(SimulatedThread.Kind.POOLED), SimulatedThread.Kind.POOLED, task).thread;
    }

    /// Runs a task in its own thread after a virtual delay.
    ///
    /// @param obsolete whether the task is no longer needed
    void later(long nanos, BooleanSupplier obsolete, Runnable task) {
        var timer = new SimulatedThread[1];
        Runnable body = () -> {
            SimulatedThread me = timer[0];
            me.timedOut = false;
            me.deadline = run.nanos + Math.max(0, nanos);
            run.waitUntil(me, () -> me.timedOut || obsolete.getAsBoolean());
            me.deadline = Long.MAX_VALUE;
            if (!obsolete.getAsBoolean()) {
                task.run();
            }
        };
        timer[0] = run.add(nameOfNext(SimulatedThread.Kind.POOLED), SimulatedThread.Kind.POOLED, body);
        timer[0].thread.start();
    }

    private String nameOfNext(SimulatedThread.Kind kind) {
        long others = run.workers.stream().filter(worker -> worker.kind == kind).count();
        return (kind == SimulatedThread.Kind.POOLED ? "Pool " : "Thread ") + (others + 1);
    }

    /// @param nanos 0 to wait without a timeout
    void join(SimulatedThread me, Thread thread, long nanos) throws InterruptedException {
        SimulatedThread other = started.get(thread);
        if (other == null) {
            return;
        }
        me.target = thread;
        me.action = "join";
        pause(me, nanos == 0 ? Long.MAX_VALUE : nanos, other);
        if (other.finished) {
            me.clock.learn(other.clock);
        }
    }

    void sleep(Duration time) throws InterruptedException {
        SimulatedThread me = run.running;
        if (me != null) {
            me.action = "sleep";
            if (run.trace != null) {
                run.trace.add(me, me.where, "sleeps for " + time.toMillis() + " ms");
            }
            pause(me, Math.max(1, time.toNanos()), null);
        }
    }

    /// Simulates `LockSupport.park`.
    ///
    /// @param nanos `Long.MAX_VALUE` to wait without a timeout
    void park(SimulatedThread me, long nanos) {
        me.action = "park";
        me.target = null;
        me.timedOut = false;
        me.deadline = nanos == Long.MAX_VALUE ? nanos : run.nanos + nanos;
        run.waitUntil(me, () -> me.mayPass || me.timedOut || me.thread.isInterrupted());
        me.deadline = Long.MAX_VALUE;
        me.mayPass = false;
        me.clock.learn(run.shared);
    }

    void unpark(SimulatedThread me, Thread thread) {
        Thread real = real(thread);
        run.began(me);
        run.tell(me, run.shared);
        run.workers.stream().filter(worker -> worker.thread == real).forEach(worker -> worker.mayPass = true);
        run.changed();
    }

    private void pause(SimulatedThread me, long nanos, @Nullable SimulatedThread other) throws InterruptedException {
        me.timedOut = false;
        me.deadline = nanos == Long.MAX_VALUE ? nanos : run.nanos + nanos;
        run.waitUntil(me, () -> me.timedOut || me.thread.isInterrupted() || other != null && other.finished);
        me.deadline = Long.MAX_VALUE;
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    boolean isAlive(SimulatedThread me, Thread thread) {
        SimulatedThread other = started.get(thread);
        if (other != null && other.finished) {
            me.clock.learn(other.clock);
        }
        return other != null && !other.finished;
    }

    Thread current() {
        SimulatedThread me = run.running;
        if (me == null) {
            return Thread.currentThread();
        }
        return started.entrySet().stream()
                .filter(entry -> entry.getValue() == me)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(me.thread);
    }

    /// Returns the virtual thread that runs in place of the submission's thread.
    Thread real(Thread thread) {
        return Optional.ofNullable(started.get(thread))
                .map(worker -> worker.thread)
                .orElse(thread);
    }

    void interrupt(SimulatedThread me, Thread thread) {
        run.began(me);
        run.tell(me, run.shared);
        Thread real = real(thread);
        for (SimulatedThread worker : run.workers) {
            if (worker.thread == real) {
                worker.interrupted = true;
                if (run.trace != null) {
                    run.trace.add(me, "", worker == me ? "sets its interrupt flag" : "interrupts " + worker.name);
                }
            }
        }
        real.interrupt();
        run.changed();
    }

    void interrupt(String name) {
        SimulatedThread me = run.running;
        SimulatedThread other = run.workers.stream()
                .filter(worker -> worker.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no thread " + name));
        if (me != null && interrupts) {
            interrupt(me, other.thread);
        }
    }
}
