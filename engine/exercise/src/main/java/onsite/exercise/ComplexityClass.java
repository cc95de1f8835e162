package onsite.exercise;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A big O complexity class in the input size n, from slowest growing to fastest.
public enum ComplexityClass {
    CONSTANT("1"),
    LOGARITHMIC("log n"),
    LINEAR("n"),
    LINEARITHMIC("n log n"),
    QUADRATIC("n^2"),
    QUADRATIC_LOG("n^2 log n"),
    CUBIC("n^3"),
    EXPONENTIAL("2^n");

    private static final Pattern WITH_O = Pattern.compile("^O\\(\\s*(.*?)\\s*\\)$");

    private final String notation;

    ComplexityClass(String notation) {
        this.notation = notation;
    }

    /// The notation without the O, as in packages and `judge --json`.
    public String notation() {
        return notation;
    }

    /// @param notation with or without the O: `n log n`, `O(n log n)`
    public static Optional<ComplexityClass> of(String notation) {
        String bare = WITH_O.matcher(notation.strip()).replaceFirst("$1");
        return Stream.of(values()).filter(g -> g.notation.equals(bare)).findFirst();
    }

    /// The logarithm of the number of steps for size n, up to a constant.
    public double logOfSteps(double n) {
        double log = Math.log(n);
        return switch (this) {
            case CONSTANT -> 0;
            case LOGARITHMIC -> Math.log(log);
            case LINEAR -> log;
            case LINEARITHMIC -> log + Math.log(log);
            case QUADRATIC -> 2 * log;
            case QUADRATIC_LOG -> 2 * log + Math.log(log);
            case CUBIC -> 3 * log;
            case EXPONENTIAL -> n * Math.log(2);
        };
    }

    /// All notations, comma-separated, for error messages.
    public static String notations() {
        return Stream.of(values()).map(ComplexityClass::notation).collect(Collectors.joining(", "));
    }
}
