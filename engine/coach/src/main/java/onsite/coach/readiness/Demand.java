package onsite.coach.readiness;

import java.util.Map;
import onsite.coach.loop.Discipline;

/// Which topics a round draws on.
///
/// @param weights how often each topic is asked for, relative to the others; over 0; not empty
/// @param names of topics; one without a name is called by its id
public record Demand(Discipline discipline, Map<String, Double> weights, Map<String, String> names) {
    public Demand(Discipline discipline, Map<String, Double> weights) {
        this(discipline, weights, Map.of());
    }

    public Demand {
        names = Map.copyOf(names);
        weights = Map.copyOf(weights);
        if (weights.isEmpty() || weights.values().stream().anyMatch(weight -> !(weight > 0))) {
            throw new IllegalArgumentException("a round of " + discipline.id() + " that asks for " + weights);
        }
    }
}
