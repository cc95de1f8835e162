package onsite.systemdesign;

import java.util.Optional;
import onsite.exercise.KebabCaseEnum;
import onsite.systemdesign.estimates.UnitCalculator;

/// A service-level objective, such as "99% of feeds load in under 500 ms".
///
/// @param of the requests it applies to
/// @param percentile such as 99; empty if it isn't about a percentile
/// @param under the limit, such as `500ms`, `0.1%`, or the name of a scale parameter
public record ServiceObjective(Optional<String> of, Optional<Double> percentile, String under, Optional<String> per) {

    public enum Measure implements KebabCaseEnum {
        LATENCY,
        ERRORS,
        FRESHNESS,
        COST
    }

    /// In seconds, in dollars, or as a fraction.
    public double limit(ScaleParameters scale) {
        return UnitCalculator.calculate(under, scale.names()).inBaseUnits();
    }
}
