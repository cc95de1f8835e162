package onsite.concurrency.inside;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A simulated thread: a virtual thread that runs only when its [ControlledExecution] schedules it.
///
/// The JDK has no public way to choose the scheduler of a virtual thread. Its own tests use the constructor that we use
/// here.
final class SimulatedThread {
    private static final Constructor<?> BUILDER = builder();

    final int index;
    final String name;
    final Kind kind;
    final Thread thread;
    final VectorClock clock = new VectorClock();

    /// The monitors that it holds, in order of acquisition.
    final List<Monitor> held = new ArrayList<>();

    /// Every `ReentrantLock` that it ever used.
    final List<ReentrantLock> locks = new ArrayList<>();

    /// The access that it's about to make while it's preempted.
    @Nullable
    MemoryAccess pending;

    /// The condition that it's blocked on; null if it's only waiting to be scheduled.
    @Nullable
    BooleanSupplier until;

    /// The virtual time at which its wait times out.
    long deadline = Long.MAX_VALUE;

    boolean timedOut;

    /// Whether it's in a `pause` of the program.
    boolean pausing;

    /// The context switch count when it last ran.
    int turn;

    /// Whether another thread has interrupted it since it began to wait with a timeout.
    boolean interrupted;

    /// Whether it has just called `java.util.concurrent`, and has yet to merge the shared vector clock.
    boolean informed;

    /// The test program's call in progress; null between calls.
    @Nullable
    CallRecord call;

    boolean finished;

    /// Above 0 during class initialization, when it can't be preempted.
    int initializing;

    /// Whether it has yielded, usually because it's spinning.
    boolean resting;

    /// The `LockSupport.unpark` permit.
    boolean mayPass;

    /// The synchronized collection that it called last.
    @Nullable
    Object inside;

    /// The number of timeouts since step [#napsSince].
    int naps;

    int napsSince;

    int rests;
    int idle;
    long changesSeen;

    /// Its current source location, such as `BoundedQueue.java:12`.
    String where = "";

    /// The object that it last called or locked, for reports about stuck threads.
    @Nullable
    Object target;

    String action = "";

    private volatile @Nullable Runnable ready;

    enum Kind {
        /// A thread of the test program, which has to finish.
        PROGRAM,
        /// The submission started it.
        STARTED,
        /// An executor started it.
        POOLED
    }

    SimulatedThread(int index, String name, Kind kind, Runnable body) {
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

    /// Whether it's in a callback from a synchronized collection. It must not be preempted then, or others would
    /// block on a real lock that we can't see.
    boolean isInsideSynchronized() {
        return inside != null && Thread.holdsLock(inside);
    }

    /// Whether it's an unfinished thread of the test program.
    boolean isNeeded() {
        return kind == Kind.PROGRAM && !finished;
    }

    boolean isParked() {
        return ready == null && !finished && thread.getState() != Thread.State.NEW;
    }

    /// Runs until it yields, parks or ends.
    void run() {
        Runnable task = ready;
        ready = null;
        if (task != null) {
            task.run();
        }
    }
}
