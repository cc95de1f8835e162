package onsite.coach.mastery;

import java.util.List;
import onsite.exercise.ExerciseId;

/// The estimated mastery of one topic.
///
/// @param now the current posterior
/// @param refreshed the posterior if all fading exercises were reviewed today
/// @param practiced the number of practiced exercises on this topic
/// @param fading exercises whose recall probability is below 80%, lowest first
public record TopicMastery(BetaDistribution now, BetaDistribution refreshed, int practiced, List<ExerciseId> fading) {

    public TopicMastery {
        fading = List.copyOf(fading);
    }

    /// From 0 to 1.
    public double value() {
        return now.mean();
    }
}
