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
public record Report(
        double from,
        double to,
        Answers all,
        SequencedMap<String, Answers> requests,
        SequencedMap<String, Visits> components) {
    public Answers request(String name) {
        return Optional.ofNullable(requests.get(name))
                .orElseThrow(() -> new IllegalArgumentException("There are no requests " + name));
    }

    public Visits component(String name) {
        return Optional.ofNullable(components.get(name))
                .orElseThrow(() -> new IllegalArgumentException("There is no component " + name));
    }
}
