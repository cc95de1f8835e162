package onsite.systemdesign;

import java.util.Optional;

/// A system's service-level objectives and budget. Each is optional.
public record ServiceObjectives(
        Optional<ServiceObjective> latency,
        Optional<ServiceObjective> errors,
        Optional<ServiceObjective> freshness,
        Optional<ServiceObjective> cost) {

    public Optional<ServiceObjective> of(ServiceObjective.Measure measure) {
        return switch (measure) {
            case LATENCY -> latency;
            case ERRORS -> errors;
            case FRESHNESS -> freshness;
            case COST -> cost;
        };
    }
}
