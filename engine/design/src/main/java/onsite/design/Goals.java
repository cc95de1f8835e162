package onsite.design;

import java.util.Optional;

/// A system's service-level objectives and budget. Each is optional.
public record Goals(Optional<Goal> latency, Optional<Goal> errors, Optional<Goal> freshness, Optional<Goal> cost) {

    public Optional<Goal> of(Goal.Measure measure) {
        return switch (measure) {
            case LATENCY -> latency;
            case ERRORS -> errors;
            case FRESHNESS -> freshness;
            case COST -> cost;
        };
    }
}
