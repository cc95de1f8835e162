package onsite.simulation.run;

import java.util.Optional;
import java.util.SequencedMap;

/// The statistics of one part of a run.
///
/// @param from seconds after the warm-up
/// @param to seconds after the warm-up
/// @param all requests of every kind together
/// @param requests by kind
/// @param components by name
public record PhaseReport(
        double from,
        double to,
        ResponseStats all,
        SequencedMap<String, ResponseStats> requests,
        SequencedMap<String, ComponentStats> components) {
    public ResponseStats request(String name) {
        return Optional.ofNullable(requests.get(name))
                .orElseThrow(() -> new IllegalArgumentException("There are no requests " + name));
    }

    public ComponentStats component(String name) {
        return Optional.ofNullable(components.get(name))
                .orElseThrow(() -> new IllegalArgumentException("There is no component " + name));
    }
}
