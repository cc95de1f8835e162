package onsite.app.interview.mock;

import io.javalin.http.Context;
import java.util.Optional;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;

/// Reads and validates the fields of mock interview forms.
public final class MockFormFields {
    static final int TEXT_MAX = 20_000;

    private MockFormFields() {}

    /// Reads an optional text field.
    public static String text(Context context, String name) {
        String text = FormParams.field(context, name);
        checkLength(text);
        return text;
    }

    public static void checkLength(String text) {
        if (text.length() > TEXT_MAX) {
            throw Refusals.invalid(
                    "Too long", "This text has " + text.length() + " characters. The limit is " + TEXT_MAX + ".");
        }
    }

    /// @param what names the missing value in the error message
    public static String required(Context context, String name, String what) {
        String text = text(context, name);
        if (text.isEmpty()) {
            throw Refusals.invalid("Something is missing", "Write " + what + " first.");
        }
        return text;
    }

    public static int number(Context context, String name) {
        return number(text(context, name), name);
    }

    public static int number(@Nullable String field, String name) {
        return Optional.ofNullable(field)
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt)
                .orElseThrow(
                        () -> Refusals.invalid("Not a number", "The field '" + name + "' must be a whole number."));
    }

    public static Submission submission(RoundExerciseState item, Language language, String source) {
        try {
            return Submission.of(item.exercise().slug(), language, source);
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Invalid code", HumanFormat.capitalize(String.valueOf(e.getMessage())) + ".");
        }
    }
}
