package onsite.design;

import java.util.Optional;
import onsite.exercise.Identified;

/// An objective of a system, such as "99% of feeds load in under 500 ms".
///
/// @param of the requests it's about
/// @param percentile such as 99; empty if it isn't about a percentile
/// @param under the limit, such as `500ms`, `0.1%`, or the name of a value of the scale
public record Goal(Optional<String> of, Optional<Double> percentile, String under, Optional<String> per) {

    public enum Measure implements Identified {
        LATENCY,
        ERRORS,
        FRESHNESS,
        COST
    }

    /// In seconds, dollars, or as a share.
    public double limit(Scale scale) {
        return Calculator.calculate(under, scale.names()).standard();
    }
}
