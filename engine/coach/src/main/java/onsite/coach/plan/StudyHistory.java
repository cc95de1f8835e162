package onsite.coach.plan;

import java.time.LocalDate;
import java.util.Map;
import onsite.exercise.ExerciseId;

/// A candidate's practice history.
///
/// @param startedOn the first day of the plan; its weeks count from there
/// @param past their history with each exercise and card, including deleted ones
/// @param minutesDone by day
/// @param mastery by topic, from 0 to 1; unknown for topics that aren't in the map
public record StudyHistory(
        LocalDate startedOn,
        Map<ExerciseId, Past> past,
        Map<LocalDate, Integer> minutesDone,
        Map<String, Double> mastery) {

    /// @param on the day of the last attempt
    /// @param times how often they finished it
    /// @param failed whether they couldn't solve it the last time, or only with the editorial
    public record Past(LocalDate on, int times, boolean failed) {}

    public StudyHistory {
        past = Map.copyOf(past);
        minutesDone = Map.copyOf(minutesDone);
        mastery = Map.copyOf(mastery);
    }

    int minutesOn(LocalDate day) {
        return minutesDone.getOrDefault(day, 0);
    }
}
