package onsite.coach;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Exercises that are made up.
public final class Made {
    private Made() {}

    public static ExerciseInfo problem(String slug, Difficulty difficulty, int minutes, String... topics) {
        return exercise(
                ExerciseId.problem(new Slug(slug)), difficulty, RoundType.CODING, minutes, Optional.empty(), topics);
    }

    public static ExerciseInfo card(String slug, String... topics) {
        return exercise(
                ExerciseId.card(new Slug(slug)), Difficulty.EASY, RoundType.DOMAIN, 2, Optional.empty(), topics);
    }

    /// Its name is its slug.
    public static ExerciseInfo exercise(
            ExerciseId id,
            Difficulty difficulty,
            RoundType round,
            int minutes,
            Optional<String> link,
            String... topics) {
        return new ExerciseInfo(
                id,
                id.slug().text(),
                List.of(),
                difficulty,
                "",
                List.of(topics),
                List.of(round),
                Duration.ofMinutes(minutes),
                link,
                "");
    }
}
