package onsite.labs.world;

import java.util.Map;

/// Another system's results on the same workload, for comparison with a candidate's.
///
/// @param name such as `SQLite`
/// @param measured by the label of each [Measurement]
public record BaselineResult(String name, Map<String, Double> measured) {
    public BaselineResult {
        measured = Map.copyOf(measured);
    }
}
