package onsite.app.platform.roundkinds;

import java.util.function.ToIntFunction;
import onsite.exercise.ExerciseInfo;

/// How long a single round lasts.
///
/// @param label for the menu, such as `45 min`
public record RoundLength(String label, ToIntFunction<ExerciseInfo> minutes) {
    public static RoundLength fixed(int minutes) {
        return new RoundLength(minutes + " min", _ -> minutes);
    }

    /// As long as the drawn exercise.
    public static RoundLength ofExercise(String label) {
        return new RoundLength(label, ExerciseInfo::minutes);
    }
}
