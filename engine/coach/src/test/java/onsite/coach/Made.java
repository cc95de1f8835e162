package onsite.coach;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Difficulty;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Exercises that are made up.
public final class Made {
    private Made() {}

    public static Exercise problem(String slug, Difficulty difficulty, int minutes, String... topics) {
        return exercise(
                ExerciseId.problem(new Slug(slug)), difficulty, RoundType.CODING, minutes, Optional.empty(), topics);
    }

    public static Exercise card(String slug, String... topics) {
        return exercise(
                ExerciseId.card(new Slug(slug)), Difficulty.EASY, RoundType.DOMAIN, 2, Optional.empty(), topics);
    }

    /// Its name is its slug.
    public static Exercise exercise(
            ExerciseId id,
            Difficulty difficulty,
            RoundType round,
            int minutes,
            Optional<String> link,
            String... topics) {
        return new Exercise(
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
