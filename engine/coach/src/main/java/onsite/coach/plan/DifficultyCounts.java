package onsite.coach.plan;

import java.util.Collection;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseInfo;

/// Problem counts by difficulty.
public record DifficultyCounts(int easy, int medium, int hard) {
    static DifficultyCounts of(Collection<ExerciseInfo> problems) {
        return new DifficultyCounts(
                count(problems, Difficulty.EASY), count(problems, Difficulty.MEDIUM), count(problems, Difficulty.HARD));
    }

    private static int count(Collection<ExerciseInfo> problems, Difficulty difficulty) {
        return (int) problems.stream()
                .filter(each -> each.difficulty() == difficulty)
                .count();
    }

    /// Such as `17 easy, 36 medium, 5 hard`.
    public String words() {
        return easy + " easy, " + medium + " medium, " + hard + " hard";
    }
}
