package onsite.concurrency.inside;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Formats values as text that's the same for equal values, across class loaders and runs.
final class ValueFormatter {
    private static final int LENGTH_MAX = 60;
    private static final Pattern INTERNALS = Pattern.compile("(?:[\\w.]+[.$])?(\\w+)@\\p{XDigit}+(?:\\[.*|…)?");

    /// Matches a lambda's `toString` inside a collection's, whose address changes with every run.
    private static final Pattern LAMBDA = Pattern.compile("[\\w.$]+\\$\\$Lambda/\\w+@\\p{XDigit}+");

    private ValueFormatter() {}

    static String text(@Nullable Object value) {
        String text = switch (value) {
            case null -> "null";
            case Object[] array -> Arrays.deepToString(array);
            case int[] array -> Arrays.toString(array);
            case long[] array -> Arrays.toString(array);
            case boolean[] array -> Arrays.toString(array);
            default -> describesItself(value) ? value.toString() : name(value);
        };
        String line = (text.contains("$$Lambda") ? LAMBDA.matcher(text).replaceAll("a lambda") : text)
                .replace('\n', ' ')
                .replace('\t', ' ')
                .replace("java.util.concurrent.locks.", "")
                .replace("java.util.concurrent.", "");
        return line.length() <= LENGTH_MAX ? line : line.substring(0, LENGTH_MAX) + "…";
    }

    /// Formats a value for display, hiding the addresses and internal state of JDK locks, futures and threads.
    static String shown(@Nullable Object value) {
        String text = text(value);
        if (value instanceof Thread) {
            return "a Thread";
        }
        return INTERNALS.matcher(text).replaceFirst("a $1");
    }

    /// Whether the value overrides `toString`. The one in [Object] has a hash code that changes with every run.
    private static boolean describesItself(Object value) {
        try {
            return !value.getClass().isSynthetic()
                    && value.getClass().getMethod("toString").getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    private static String name(Object value) {
        return value.getClass().isSynthetic() ? "a lambda" : value.getClass().getSimpleName();
    }
}
