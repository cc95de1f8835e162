package onsite.app.platform.store;

import java.util.Locale;
import onsite.app.platform.store.erasure.Erasure;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// The key of a saved draft.
public sealed interface DraftKey {
    /// Its key in the store: `two-sum`, `object:parking-lot`, `SESSION/0`, or `form/story.ID`.
    String place();

    /// The rest of its key in the store.
    String languageId();

    /// One for each language of an exercise, and of each exercise in an interview round.
    sealed interface OfCode extends DraftKey {
        Language language();

        @Override
        default String languageId() {
            return language().id();
        }
    }

    record OfProblem(Slug problem, Language language) implements OfCode {
        @Override
        public String place() {
            return problem.text();
        }
    }

    /// @param exercise anything but a coding problem. Its text may contain several files
    record OfExercise(ExerciseId exercise, Language language) implements OfCode {
        @Override
        public String place() {
            return exercise.text();
        }
    }

    /// @param item the exercise's index in the round, from 0
    record OfRound(SessionId session, int item, Language language) implements OfCode {
        @Override
        public String place() {
            return session + "/" + item;
        }
    }

    /// Anything that people write outside the code editor: a form, a drawing, or a field of an interview.
    ///
    /// @param place such as `form/story.ID` or `design/ID/api`
    record OfText(String place) implements DraftKey {
        public static final String LANGUAGE_ID = "text";

        public OfText {
            if (!place.matches("[a-z]+/[\\w.:/-]{1,200}")) {
                throw new IllegalArgumentException("'place' must name a form or a field, such as form/list.new");
            }
        }

        public static boolean isFormName(String name) {
            return name.matches("[\\w.:-]{1,200}");
        }

        /// @param name such as `story.ID`
        public static OfText form(String name) {
            return new OfText("form/" + name);
        }

        /// The name of the draft of the counteroffer to a company. It doesn't give the company away.
        public static String counteroffer(String company) {
            return "counteroffer." + Erasure.fingerprint(company.strip().toLowerCase(Locale.ROOT));
        }

        @Override
        public String languageId() {
            return LANGUAGE_ID;
        }
    }

    /// @throws IllegalArgumentException if the key is invalid
    static OfCode at(String place, Language language) {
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
