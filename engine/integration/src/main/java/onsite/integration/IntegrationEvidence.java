package onsite.integration;

import java.util.Optional;
import onsite.exercise.Evidence;
import onsite.integration.scenario.Transcript;

/// The requests and responses of a scenario that failed, or of a sample.
///
/// @param played the last scenario, as it happened
/// @param shortest the shortest run that also fails; its size and message are in the failure's counterexample
public record IntegrationEvidence(Transcript played, Optional<Transcript> shortest) implements Evidence {
    /// The transcript that a report shows.
    public Transcript shown() {
        return shortest.orElse(played);
    }
}
