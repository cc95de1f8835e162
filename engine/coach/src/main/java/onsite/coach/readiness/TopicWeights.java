package onsite.coach.readiness;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import onsite.coach.loop.InterviewSkillArea;

/// The topics that a round tests, with their weights.
///
/// @param weights how often each topic is asked, relative to the others; positive; not empty
/// @param names display names of topics; the id is the fallback
public record TopicWeights(InterviewSkillArea discipline, Map<String, Double> weights, Map<String, String> names) {
    public TopicWeights(InterviewSkillArea discipline, Map<String, Double> weights) {
        this(discipline, weights, Map.of());
    }

    public TopicWeights {
        names = Map.copyOf(names);
        weights = Collections.unmodifiableMap(new TreeMap<>(weights)); // sums and ties mustn't depend on hash order
        if (weights.isEmpty() || weights.values().stream().anyMatch(weight -> !(weight > 0))) {
            throw new IllegalArgumentException("a round of " + discipline.id() + " that asks for " + weights);
        }
    }
}
