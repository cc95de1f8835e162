package onsite.concurrency.inside;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Detects livelocks and endless polling, such as two threads that keep offering each other a lock, or one that checks
/// a queue every second. They would go on forever, so the run ends there.
final class LivelockDetector {
    private static final int REPEATED_STEPS_MAX = 4_000;

    private final Set<Action> actions = new HashSet<>();
    private final Set<SimulatedThread> busy = new HashSet<>();
    private int advanced;

    /// The step of the last action that hadn't been seen before.
    private int news;

    private record Action(
            SimulatedThread worker, String what, @Nullable Object value) {}

    /// Records real progress: a call returned, or a word was printed.
    void advances(int step) {
        actions.clear();
        busy.clear();
        advanced = step;
        news = step;
    }

    /// @param value the value that the thread read or wrote
    void acts(int step, SimulatedThread worker, String what, @Nullable Object value) {
        boolean isNew =
                step < advanced + SearchLimits.PATIENCE || actions.add(new Action(worker, what, comparable(value)));
        if (isNew) {
            busy.clear();
            news = step;
        }
        busy.add(worker);
    }

    /// Keeps simple values, and reduces others to their class, because their `equals` may be submitted code.
    private static @Nullable Object comparable(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Number _, Boolean _, Character _, String _, Enum<?> _ -> value;
            default -> value.getClass();
        };
    }

    boolean repeats(int step) {
        return step > news + REPEATED_STEPS_MAX;
    }

    /// Records that a thread's timeout fired.
    void wakes(SimulatedThread worker) {
        worker.naps = worker.napsSince == news ? worker.naps + 1 : 1;
        worker.napsSince = news;
    }

    /// Whether a thread has timed out repeatedly with nothing new in between.
    boolean sleepsInVain(SimulatedThread worker) {
        return worker.napsSince == news && worker.naps > SearchLimits.JUMPS;
    }

    /// Whether several threads kept each other busy lately.
    boolean isMutual() {
        return busy.size() > 1;
    }
}
