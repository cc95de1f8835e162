package onsite.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records a history as clients run. Thread-safe.
///
/// Call [#invoke] before the operation and [#ok] after it. The order of these calls is the history's only clock.
public final class HistoryRecorder {
    private final Map<Integer, Operation> open = new HashMap<>();
    private final List<Operation> closed = new ArrayList<>();
    private int position;

    /// Records the start of an operation, for a history with a single object.
    public void invoke(int process, String function, @Nullable Object argument) {
        invoke(process, function, "", argument);
    }

    /// The client starts an operation.
    ///
    /// @throws IllegalStateException if its last one hasn't ended
    public synchronized Operation invoke(int process, String function, String key, @Nullable Object argument) {
        Operation last = open.get(process);
        if (last != null) {
            throw new IllegalStateException("Process %d can't start a %s, because its %s hasn't ended"
                    .formatted(process, function, last.function()));
        }
        var operation =
                new Operation(process, function, key, Value.normal(argument), null, position++, Operation.NEVER);
        open.put(process, operation);
        return operation;
    }

    /// The operation took effect, and the client got this result.
    ///
    /// @throws IllegalStateException if the client hasn't started one
    public synchronized Operation ok(int process, @Nullable Object result) {
        Operation started = close(process);
        var operation = new Operation(
                process,
                started.function(),
                started.key(),
                started.argument(),
                Value.normal(result),
                started.call(),
                position++);
        closed.add(operation);
        return operation;
    }

    /// The operation had no effect, and never will.
    ///
    /// @throws IllegalStateException if the client hasn't started one
    public synchronized void fail(int process) {
        close(process);
        position++;
    }

    /// Records an unknown outcome: the operation may take effect at any time, or never.
    ///
    /// @throws IllegalStateException if the client hasn't started one
    public synchronized void info(int process) {
        closed.add(close(process));
        position++;
    }

    private Operation close(int process) {
        Operation started = open.remove(process);
        if (started == null) {
            throw new IllegalStateException(
                    "Process %d can't end an operation, because it hasn't started one".formatted(process));
        }
        return started;
    }

    /// Returns the history so far. Operations that haven't ended are indeterminate.
    public synchronized History history() {
        return new History(Stream.concat(closed.stream(), open.values().stream())
                .sorted(Comparator.comparingInt(Operation::call))
                .toList());
    }
}
