package onsite.kattis;

import java.util.Optional;
import java.util.regex.Pattern;

/// Parses and formats the format's decimal numbers: digits with at most one point, and an optional exponent.
final class DecimalNumbers {
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(?:\\d*\\.\\d+|\\d+\\.|\\d+)(?:[Ee][+-]?\\d+)?");

    private DecimalNumbers() {}

    static Optional<Double> parse(String text) {
        return DECIMAL.matcher(text).matches() ? Optional.of(Double.parseDouble(text)) : Optional.empty();
    }

    /// Formats a whole number without a decimal point.
    static String shown(double number) {
        return number == Math.rint(number) && Math.abs(number) < 1e15
                ? Long.toString((long) number)
                : Double.toString(number);
    }
}
