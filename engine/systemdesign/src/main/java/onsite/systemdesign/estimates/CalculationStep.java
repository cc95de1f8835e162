package onsite.systemdesign.estimates;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One step of an estimate: a line such as `feeds = 20M people × 10/day = 200M/day`.
///
/// @param result empty if the line can't be evaluated, or its sides disagree
/// @param trouble the error message; empty if there is a result
public record CalculationStep(String text, Optional<Quantity> result, String trouble) {
    private static final int LINES_MAX = 40;
    private static final Pattern EQUALS = Pattern.compile("=>|->|→|~=|=|(?<=[\\w)] ?)≈");
    private static final Pattern LABEL = Pattern.compile("^\\p{L}[^=:]*:");
    public static final Pattern COMMENT = Pattern.compile("(#|//).*|\\([^()\\d+*×/÷]*\\)");

    /// Matches an operator that continues from the previous result: `= 300M / 86,400`.
    private static final Pattern GOES_ON = Pattern.compile("[*×·÷+]|\\s[x-]\\s|/\\s*[\\d(]");

    /// Tolerance factor for rounding: 6,944 may be written as 7,000, and 3,472 as 3,000.
    public static final double ROUNDING = 1.3;

    /// Evaluates the text line by line. A line can refer to earlier ones by name.
    ///
    /// @param names the results of earlier estimates
    public static List<CalculationStep> steps(String text, Map<String, Quantity> names) {
        var known = new LinkedHashMap<>(names);
        var steps = new ArrayList<CalculationStep>();
        for (String line : text.lines().map(String::strip).limit(LINES_MAX).toList()) {
            String plain = COMMENT.matcher(line).replaceAll("").strip();
            try {
                if (!plain.isEmpty()) {
                    steps.add(new CalculationStep(line, Optional.of(calculate(plain, known)), ""));
                }
            } catch (IllegalArgumentException e) {
                steps.add(new CalculationStep(line, Optional.empty(), String.valueOf(e.getMessage())));
            }
        }
        return steps;
    }

    /// @param known named results; this line's is added if it has a name
    private static Quantity calculate(String line, Map<String, Quantity> known) {
        String named = LABEL.matcher(line).lookingAt() ? line.replaceFirst(":", "=") : line;
        List<String> sides = new ArrayList<>(List.of(EQUALS.split(named, -1)));
        sides.replaceAll(String::strip);
        sides.removeIf(String::isEmpty);
        boolean hasName = sides.size() > 1
                && sides.getFirst().matches("\\p{L}[^*×·÷+^]*")
                && !isCalculation(sides.getFirst(), known);
        String name = hasName ? sides.removeFirst().toLowerCase(Locale.ROOT) : "";
        Quantity result = UnitCalculator.calculate(sides.isEmpty() ? "" : sides.getFirst(), known);
        for (int i = 1; i < sides.size(); i++) {
            String side = sides.get(i);
            // After an equals sign, 500B means bytes only if the other side is a size.
            boolean isSize = result.bytes() == 1 && side.matches("[\\d.,]+B");
            Quantity next = UnitCalculator.calculate(isSize ? side.replace("B", " B") : side, known);
            if (!follows(result, next) && !goesOn(result, side, known)) {
                throw new IllegalArgumentException("%s is %s, not %s.".formatted(sides.get(i - 1), result, next));
            }
            result = next.isNumber() && follows(result, next) ? result.withValue(next.value()) : next;
        }
        if (hasName) {
            known.put(name, result);
        }
        return result;
    }

    /// Whether this side is an expression. A bare name is an assignment target, even if it's already defined.
    private static boolean isCalculation(String side, Map<String, Quantity> known) {
        try {
            UnitCalculator.calculate(side, known);
            return !known.containsKey(side.toLowerCase(Locale.ROOT));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean goesOn(Quantity result, String side, Map<String, Quantity> known) {
        Matcher more = GOES_ON.matcher(side);
        try {
            return more.find() && follows(result, UnitCalculator.calculate(side.substring(0, more.start()), known));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Whether two sides are roughly equal. One may omit its units, so `300M ÷ 86,400` may equal `3,472/s`.
    private static boolean follows(Quantity left, Quantity right) {
        return follows(left, right, ROUNDING);
    }

    public static boolean follows(Quantity left, Quantity right, double tolerance) {
        if (left.hasSameDimension(right)) {
            return isNear(left.inBaseUnits(), right.inBaseUnits(), tolerance);
        }
        boolean sameBytes = left.bytes() == right.bytes() || left.bytes() == 0 || right.bytes() == 0;
        return sameBytes && isNear(left.value(), right.value(), tolerance);
    }

    private static boolean isNear(double a, double b, double tolerance) {
        return a == b || a / b <= tolerance && a / b >= 1 / tolerance;
    }
}
