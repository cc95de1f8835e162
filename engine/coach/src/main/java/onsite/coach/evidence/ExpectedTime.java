package onsite.coach.evidence;

import java.time.Duration;
import onsite.exercise.Difficulty;

/// The time that a well-prepared candidate needs for an exercise, from reading it to an accepted submission.
///
/// A coding round of 45 to 60 minutes leaves about 35 for one medium problem.
public final class ExpectedTime {
    private ExpectedTime() {}

    /// The minutes to aim for in a round, which may allow fewer than usual.
    public static long minutesWithin(Difficulty difficulty, Duration allotted) {
        return Math.min(of(difficulty).toMinutes(), allotted.isPositive() ? allotted.toMinutes() : Long.MAX_VALUE);
    }

    public static Duration of(Difficulty difficulty) {
        return switch (difficulty) {
            case EASY -> Duration.ofMinutes(20);
            case MEDIUM -> Duration.ofMinutes(35);
            case HARD -> Duration.ofMinutes(55);
        };
    }
}
