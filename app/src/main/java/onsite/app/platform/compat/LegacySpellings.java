package onsite.app.platform.compat;

import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Reads names and ids as older versions stored them in rounds and loops.
public final class LegacySpellings {
    private LegacySpellings() {}

    /// Older versions stored only the slug of a problem or question.
    public static ExerciseId exercise(RoundType type, String text) {
        return text.contains(":") || type.takesProblems() ? ExerciseId.of(text) : ExerciseId.question(new Slug(text));
    }

    public static String roundName(String name) {
        return name.replace("Behavioural", "Behavioral");
    }
}
