package onsite.linearizability;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One client operation on a shared object.
///
/// @param process the client, which runs one operation at a time
/// @param function such as `read` or `enqueue`
/// @param key the object, if there are several; otherwise empty
/// @param argument null if the function needs none
/// @param result null if it returned nothing, or never ended
/// @param call the position of its start among all starts and ends of the history
/// @param end the position of its end, or [#NEVER]
public record Operation(
        int process,
        String function,
        String key,
        @Nullable Object argument,
        @Nullable Object result,
        int call,
        int end) {

    /// The end of an operation with an unknown outcome. It may take effect at any time after its start, or never.
    public static final int NEVER = Integer.MAX_VALUE;

    public Operation {
        if (call >= end) {
            throw new IllegalArgumentException("an operation can't end before it starts");
        }
    }

    public boolean finished() {
        return end != NEVER;
    }

    /// Whether the operation may have returned this value: always true if its outcome is unknown.
    public boolean mayReturn(@Nullable Object value) {
        return !finished() || Objects.equals(result, value);
    }

    /// Whether this operation had ended when the other one started.
    public boolean before(Operation other) {
        return end < other.call;
    }

    Operation unfinished(int newCall) {
        return new Operation(process, function, key, argument, null, newCall, NEVER);
    }

    /// Such as `write 2`, `get x → 5` or `dequeue → ?`.
    @Override
    public String toString() {
        var text = new StringBuilder(function);
        if (!key.isEmpty()) {
            text.append(' ').append(key);
        }
        if (argument != null) {
            text.append(' ').append(Value.text(argument));
        }
        if (!finished()) {
            text.append(" → ?");
        } else if (argument == null || (result != null && !result.equals(argument))) {
            text.append(" → ").append(Value.text(result));
        }
        return text.toString();
    }
}
