package onsite.systemdesign.estimates;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Level;

/// A number that the candidate should estimate.
///
/// @param formula over the scale parameters and earlier estimates
/// @param unit such as `/s` or `TB`
/// @param accept the minimum and maximum accepted ratio to the true value
/// @param expected the author's result, in the unit; a test compares it with the formula
/// @param load whether it becomes the load of the simulation
/// @param slips common mistakes
public record Estimate(
        String id,
        String label,
        String formula,
        String unit,
        List<Double> accept,
        Map<Level, Double> expected,
        boolean load,
        List<CommonMistake> slips) {
    private static final double BYTES_MIN = 1e5;

    /// A common estimation mistake.
    ///
    /// @param id for [HiddenRequirement.Consequence#slip]
    /// @param formula computes the mistaken result
    /// @param say the interviewer's response
    public record CommonMistake(Optional<String> id, String formula, String say) {}

    public Estimate {
        accept = List.copyOf(accept);
        expected = Map.copyOf(expected);
        slips = List.copyOf(slips);
        if (accept.size() != 2 || accept.getFirst() >= accept.getLast()) {
            throw new IllegalArgumentException("accept needs two numbers, such as [0.5, 2]");
        }
        UnitCalculator.calculate("1 " + unit, Map.of()); // throws if the unit is unknown
    }

    /// Converts a result to this estimate's unit, because candidates omit units or multiply days by years. A large
    /// unitless number is taken as bytes, and a small one as the estimate's own unit.
    public Quantity inUnit(Quantity result) {
        Quantity one = one();
        boolean namesBytes = result.bytes() != 0;
        int byteExponent = namesBytes ? result.bytes() : one.bytes();
        boolean impliesOwnUnit = !namesBytes && result.value() < BYTES_MIN;
        double value = impliesOwnUnit ? result.value() * one.value() : result.value();
        return new Quantity(value, byteExponent, keepsTimeUnits(result, one) ? result.times() : one.times());
    }

    /// Whether the candidate meant the time units in a result. Otherwise, they're left over from the calculation.
    private static boolean keepsTimeUnits(Quantity result, Quantity one) {
        boolean asksForRate = !one.times().isEmpty();
        if (asksForRate && !result.times().isEmpty()) {
            return true;
        }
        // Per second is meant, except in a count: "250/s × 2" only leaves out the unit of the duration.
        return !one.isNumber() && result.times().equals(Map.of(Quantity.Time.SECOND, -1));
    }

    /// Formats a result for display, such as `7,083/s`.
    public String words(Quantity result) {
        return inUnit(result).toString();
    }

    public Quantity one() {
        return UnitCalculator.calculate("1 " + unit, Map.of());
    }

    /// @param names the scale parameters and earlier results
    public Quantity calculated(String formula, Map<String, Quantity> names) {
        return inUnit(UnitCalculator.calculate(formula, names));
    }

    /// Whether two results are close enough.
    boolean isClose(Quantity written, Quantity right) {
        double ratio = written.inBaseUnits() / right.inBaseUnits();
        return written.hasSameDimension(right) && ratio >= accept.getFirst() && ratio <= accept.getLast();
    }
}
