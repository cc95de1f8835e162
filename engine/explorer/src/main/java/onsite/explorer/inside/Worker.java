package onsite.explorer.inside;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A thread of the program: a virtual thread that runs only when its [Execution] lets it.
///
/// The JDK has no public way to choose the scheduler of a virtual thread. Its own tests use the
/// constructor that we use here.
final class Worker {
    private static final Constructor<?> BUILDER = builder();

    final int index;
    final String name;
    final Kind kind;
    final Thread thread;
    final Clock clock = new Clock();

    /// Locks taken by `synchronized`, the first one first.
    final List<Monitor> held = new ArrayList<>();

    /// Every `ReentrantLock` that it ever used.
    final List<ReentrantLock> locks = new ArrayList<>();

    /// What it does next, while others run.
    @Nullable
    Access pending;

    /// What it waits for; null if nothing but its turn.
    @Nullable
    BooleanSupplier until;

    /// Virtual time at which its wait ends by itself.
    long deadline = Long.MAX_VALUE;

    boolean timedOut;

    /// Whether it's in a `pause` of the program.
    boolean pausing;

    /// When it ran last, in switches between threads.
    int turn;

    /// Whether another thread has interrupted it since it began to wait with a timeout.
    boolean interrupted;

    /// Whether it has just called `java.util.concurrent`, and knows what others told it there.
    boolean informed;

    /// The call of the program that it is in; null between calls.
    @Nullable
    Call call;

    boolean finished;

    /// Above 0 while it initializes a class, when it can't be interrupted.
    int initializing;

    /// Whether it lets others run first, because nothing has changed since it looked last.
    boolean resting;

    /// Whether `LockSupport.unpark` was called for it.
    boolean mayPass;

    /// The synchronized collection that it called last, which locks itself.
    @Nullable
    Object inside;

    /// How often its time has run out since the step [#napsSince].
    int naps;

    int napsSince;

    int rests;
    int idle;
    long changesSeen;

    /// The place in the source that it reached, such as `BoundedQueue.java:12`.
    String where = "";

    /// What it called or locked last, for a report about a thread that is stuck.
    @Nullable
    Object target;

    String action = "";

    private volatile @Nullable Runnable ready;

    enum Kind {
        /// It belongs to the program, and has to finish.
        PROGRAM,
        /// The submission started it.
        STARTED,
        /// An executor started it.
        POOLED
    }

    Worker(int index, String name, Kind kind, Runnable body) {
        this.index = index;
        this.name = name;
        this.kind = kind;
        this.thread = newBuilder(task -> ready = task).name(name).unstarted(() -> {
            try {
                body.run();
            } finally {
                finished = true;
            }
        });
        clock.tick(index);
    }

    private static Constructor<?> builder() {
        try {
            Constructor<?> constructor = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
                    .getDeclaredConstructor(Executor.class);
            constructor.setAccessible(true);
            return constructor;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK runs virtual threads differently", e);
        }
    }

    private static Thread.Builder.OfVirtual newBuilder(Executor scheduler) {
        try {
            return (Thread.Builder.OfVirtual) BUILDER.newInstance(scheduler);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Whether it can run now. A thread that `java.util.concurrent` has parked can't.
    boolean canRun() {
        return ready != null && (until == null || until.getAsBoolean());
    }

    boolean waitsForTime() {
        return deadline != Long.MAX_VALUE && !finished;
    }

    /// Whether a synchronized collection is calling it back. Others would then wait for a lock that
    /// we can't see, so nobody may interrupt this thread.
    boolean isInsideSynchronized() {
        return inside != null && Thread.holdsLock(inside);
    }

    /// Whether the program waits for it.
    boolean isNeeded() {
        return kind == Kind.PROGRAM && !finished;
    }

    boolean isParked() {
        return ready == null && !finished && thread.getState() != Thread.State.NEW;
    }

    /// Runs until it lets others run, parks or ends.
    void run() {
        Runnable task = ready;
        ready = null;
        if (task != null) {
            task.run();
        }
    }
}
