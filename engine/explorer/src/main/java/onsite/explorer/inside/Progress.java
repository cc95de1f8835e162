package onsite.explorer.inside;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Notices when threads only repeat themselves, such as two that keep offering each other a lock,
/// or one that looks at a queue every second. They would go on forever, so the run ends there.
final class Progress {
    private static final int REPEATED_STEPS_MAX = 4_000;

    private final Set<Action> actions = new HashSet<>();
    private final Set<Worker> busy = new HashSet<>();
    private int advanced;

    /// When something happened that hadn't happened before.
    private int news;

    private record Action(
            Worker worker, String what, @Nullable Object value) {}

    /// Something happened that can't be undone: a call returned, or a word was printed.
    void advances(int step) {
        actions.clear();
        busy.clear();
        advanced = step;
        news = step;
    }

    /// @param value that a thread got or wrote
    void acts(int step, Worker worker, String what, @Nullable Object value) {
        boolean isNew = step < advanced + Limits.PATIENCE || actions.add(new Action(worker, what, comparable(value)));
        if (isNew) {
            busy.clear();
            news = step;
        }
        busy.add(worker);
    }

    /// Simple values, and the class of everything else: its methods may belong to the submission.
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

    /// A thread wakes up because its time is over.
    void wakes(Worker worker) {
        worker.naps = worker.napsSince == news ? worker.naps + 1 : 1;
        worker.napsSince = news;
    }

    /// Whether a thread has woken up again and again, and nothing new happened.
    boolean sleepsInVain(Worker worker) {
        return worker.napsSince == news && worker.naps > Limits.JUMPS;
    }

    /// Whether several threads kept each other busy lately.
    boolean isMutual() {
        return busy.size() > 1;
    }
}
