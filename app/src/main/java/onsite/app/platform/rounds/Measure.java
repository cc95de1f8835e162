package onsite.app.platform.rounds;

import java.util.Optional;
import onsite.coach.mock.Measurement;

/// Finds the facts about one exercise of a round, and the ceiling that they set on its grade. Most kinds of round use
/// a [StandardMeasure].
@FunctionalInterface
public interface Measure {
    /// @param scorer finds the exercise's submissions and verdicts
    /// @param early whether the round ended in its first third, or would if it ended now
    record Work(RoundScorer scorer, RoundState round, RoundExerciseState item, boolean early) {}

    /// Also runs while the round does, so it has to be quick.
    ///
    /// @return empty if the candidate has handed in nothing
    Optional<Measurement> of(Work work);

    /// Whether the measurement is a grade, so that the round lacks nothing without a reader.
    default boolean givesGrade() {
        return false;
    }

    /// False if content that it needs is missing. The round's result isn't stored until that's back.
    default boolean hasContent(Work work) {
        return true;
    }
}
