package onsite.app.platform.store;

import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// The key of a saved draft: one for each language of an exercise, and of each exercise in an interview round.
public sealed interface DraftKey {
    Language language();

    /// Its key in the store: `two-sum`, `object:parking-lot`, or `SESSION/0`.
    String place();

    record OfProblem(Slug problem, Language language) implements DraftKey {
        @Override
        public String place() {
            return problem.text();
        }
    }

    /// @param exercise anything but a coding problem. Its text may contain several files
    record OfExercise(ExerciseId exercise, Language language) implements DraftKey {
        @Override
        public String place() {
            return exercise.text();
        }
    }

    /// @param item the exercise's index in the round, from 0
    record OfRound(SessionId session, int item, Language language) implements DraftKey {
        @Override
        public String place() {
            return session + "/" + item;
        }
    }

    /// @throws IllegalArgumentException if the key is invalid
    static DraftKey at(String place, Language language) {
        if (place.indexOf(':') > 0) {
            return new OfExercise(ExerciseId.of(place), language);
        }
        int slash = place.indexOf('/');
        return slash < 0
                ? new OfProblem(new Slug(place), language)
                : new OfRound(
                        new SessionId(place.substring(0, slash)),
                        Integer.parseInt(place.substring(slash + 1)),
                        language);
    }
}
