package onsite.linearizability;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The content of a register, a key or a set element.
///
/// @param content null at the start
record Value(@Nullable Object content) {
    static final Value NULL = new Value(null);
    private static final int SHOWN = 40;

    /// Widens integers to `Long`, so that 1 equals 1L.
    static @Nullable Object normal(@Nullable Object value) {
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        if (value instanceof List<?> list) {
            List<@Nullable Object> copy = new ArrayList<>(list.size());
            list.forEach(each -> copy.add(normal(each)));
            return Collections.unmodifiableList(copy);
        }
        return value;
    }

    /// Formats a value for display: strings are quoted, and long values truncated.
    static String text(@Nullable Object value) {
        String text = value instanceof String ? "\"" + value + "\"" : String.valueOf(value);
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN - 1) + "…";
    }

    /// The two values of a compare-and-set.
    static Optional<List<?>> pair(@Nullable Object argument) {
        return argument instanceof List<?> list && list.size() == 2 ? Optional.of(list) : Optional.empty();
    }

    @Override
    public String toString() {
        return text(content);
    }
}
