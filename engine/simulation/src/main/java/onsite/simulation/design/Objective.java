package onsite.simulation.design;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// A service level objective. Times that a file leaves out are infinite.
///
/// @param latency seconds by percentile, such as 99 → 0.5
/// @param errors the share of requests that may fail
/// @param done seconds in which 99% of requests have finished everything they started, including asynchronous calls
/// @param twice the share of requests that may take effect more than once
/// @param unrecorded the share of requests that may take effect, and still fail
public record Objective(
        SequencedMap<Double, Double> latency, double errors, double done, double twice, double unrecorded) {
    /// Without an objective, an architecture just has to keep up.
    public static final double USUAL_ERRORS = 0.001;

    public static final Objective KEEP_UP =
            new Objective(new LinkedHashMap<>(), USUAL_ERRORS, Double.POSITIVE_INFINITY, 0, 0);

    public Objective {
        latency = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(latency));
    }

    /// The highest latency limit; slower responses don't count as goodput.
    public double slowest() {
        return latency.values().stream().mapToDouble(x -> x).max().orElse(Double.POSITIVE_INFINITY);
    }
}
