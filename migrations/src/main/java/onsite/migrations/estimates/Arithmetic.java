package onsite.migrations.estimates;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.UnitCalculator;

/// Writes spoken steps as formulas that [CalculationStep] accepts, although people are loose with units of time.
public final class Arithmetic {
    private static final Pattern PER_TIME = Pattern.compile("/\\p{L}+$");
    private static final Pattern LONG_TIME = Pattern.compile("(?i) ?(?:d|day|week|month|year)s?$");

    /// The unit that a conversion factor leaves out, by the rate that it multiplies: `20 GB/day × 365`.
    private static final Map<Quantity.Time, Set<Double>> CONVERSIONS = Map.of(
            Quantity.Time.SECOND, Set.of(3_600.0, 86_400.0),
            Quantity.Time.HOUR, Set.of(24.0),
            Quantity.Time.DAY, Set.of(360.0, 365.0, 730.0, 1_825.0, 2_555.0),
            Quantity.Time.MONTH, Set.of(12.0));

    private Arithmetic() {}

    static Quantity evaluate(String expression) {
        return UnitCalculator.calculate(expression, Map.of());
    }

    /// Formats a value so that B can only mean bytes.
    static String format(Quantity value) {
        return value.toString().replaceFirst("(?<=\\d)B", " billion").replaceFirst("(?<=\\d)T", " trillion");
    }

    static String withoutRate(String amount) {
        return PER_TIME.matcher(amount).replaceFirst("");
    }

    public static boolean isDuration(Quantity value) {
        return value.hasSameDimension(Quantity.of(1, Quantity.Time.SECOND));
    }

    static boolean isRate(Quantity value) {
        return value.times().size() == 1 && value.times().containsValue(-1);
    }

    static boolean isPer(Quantity value, Quantity.Time time) {
        return value.times().equals(Map.of(time, -1));
    }

    /// Appends one operation.
    static String extend(String expression, String sign, NumberMention operand) {
        boolean isSum = sign.equals("+") || sign.equals("−");
        // "Plus 20%" and "plus 3 lookups each" are relative.
        if (isSum
                && (operand.isFactor()
                        || (operand.isPerItem() && operand.value().isNumber()))) {
            String base = expression.contains("+") ? "(" + expression + ")" : expression;
            boolean isCopies = operand.after().matches("(?i)x (?:for )?(?:repl|cop|peak).*");
            return base + " × " + (isCopies ? operand.text() : "(1 " + sign + " " + operand.text() + ")");
        }
        boolean isProduct = sign.equals("×") && !expression.contains("+");
        return expression + " " + sign + " " + (isProduct ? multiplier(evaluate(expression), operand) : operand.text());
    }

    private static String multiplier(Quantity left, NumberMention operand) {
        Quantity right = operand.value();
        if (!isRate(left)) {
            return isDuration(right) ? LONG_TIME.matcher(operand.text()).replaceFirst("") : operand.text();
        }
        Quantity.Time time = left.times().keySet().iterator().next();
        if (right.isNumber() && CONVERSIONS.getOrDefault(time, Set.of()).contains(right.value())) {
            return operand.text() + " " + time.symbol + (time == Quantity.Time.SECOND ? "" : "s");
        }
        return isPer(right, time) ? withoutRate(operand.text()) : operand.text();
    }

    /// The factor, at least 1, by which a stated result misses the exact one. Either may leave out its units.
    static double error(Quantity exact, Quantity stated) {
        double ratio = exact.hasSameDimension(stated)
                ? exact.inBaseUnits() / stated.inBaseUnits()
                : exact.value() / stated.value();
        return ratio > 0 ? Math.max(ratio, 1 / ratio) : Double.POSITIVE_INFINITY;
    }

    /// The lines that say that an expression comes to a result.
    static List<String> equation(String expression, String result) {
        Quantity exact = evaluate(expression);
        if (CalculationStep.follows(exact, evaluate(result), CalculationStep.ROUNDING)) {
            return List.of(expression + " = " + result);
        }
        return List.of(expression, result);
    }
}
