package onsite.coach.plan;

/// Compares what the plan expected by today with what was done.
///
/// @param studyDays before today
/// @param missedDays study days without any practice
/// @param actualMinutes since the plan began
/// @param expectedExercises problems that would be solved by today at an even pace
public record PlanProgress(
        int studyDays,
        int missedDays,
        int expectedMinutes,
        int actualMinutes,
        int expectedExercises,
        int actualExercises) {}
