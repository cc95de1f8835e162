package onsite.app.mock;

import io.javalin.http.Context;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import onsite.app.web.FormParams;
import onsite.app.web.HttpErrorException;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Rubric;
import onsite.exercise.interview.Rubric.Criterion;
import org.jspecify.annotations.Nullable;

/// Reads and validates the fields of mock interview forms.
final class SessionForms {
    static final int TEXT_MAX = 20_000;
    static final String GRADE = "grade.";

    private SessionForms() {}

    /// Reads an optional text field.
    static String text(Context context, String name) {
        String text = FormParams.field(context, name);
        if (text.length() > TEXT_MAX) {
            throw new HttpErrorException(
                    422, "Too long", "This text has " + text.length() + " characters. The limit is " + TEXT_MAX + ".");
        }
        return text;
    }

    /// @param what names the missing value in the error message
    static String required(Context context, String name, String what) {
        String text = text(context, name);
        if (text.isEmpty()) {
            throw new HttpErrorException(422, "Something is missing", "Write " + what + " first.");
        }
        return text;
    }

    static int number(Context context, String name) {
        return number(text(context, name), name);
    }

    static int number(@Nullable String field, String name) {
        return Optional.ofNullable(field)
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt)
                .orElseThrow(() -> new HttpErrorException(
                        422, "Not a number", "The field '" + name + "' must be a whole number."));
    }

    /// One grade for each criterion.
    static Map<String, Grade> grades(Context context, Rubric rubric) {
        Map<String, Grade> grades = new LinkedHashMap<>();
        for (Criterion criterion : rubric.criteria()) {
            grades.put(
                    criterion.id(),
                    Grade.of(text(context, GRADE + criterion.id()))
                            .orElseThrow(() -> new HttpErrorException(
                                    422, "A grade is missing", "Choose a grade for " + criterion.name() + ".")));
        }
        return grades;
    }
}
