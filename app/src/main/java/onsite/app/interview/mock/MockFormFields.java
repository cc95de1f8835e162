package onsite.app.interview.mock;

import io.javalin.http.Context;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.web.FormParams;
import onsite.exercise.Bound;
import onsite.exercise.BoundExpression;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.ComplexityClaim;
import onsite.interviewer.ComplexityGoal;
import onsite.interviewer.Costs;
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

    /// A complexity, in submission notation.
    private static String growth(Context context, String name) {
        return ComplexityClass.of(text(context, name))
                .map(ComplexityClass::notation)
                .orElseThrow(() -> Refusals.invalid(
                        "Unknown complexity",
                        "Choose a " + name + " complexity: " + ComplexityClass.notations() + "."));
    }

    /// The field `time`: a [#growth], or the problem's bound.
    public static Costs time(RoundExerciseRequest request) {
        return asBound(request, "time", Bound::isTime, said -> new ComplexityClaim(said, "", ""))
                .orElseGet(() -> new Costs(growth(request.context(), "time"), ""));
    }

    /// The field `space`: a [#growth], the problem's bound, or its own variable, such as `amount`.
    public static Costs space(RoundExerciseRequest request) {
        Optional<String> factor = request.mock()
                .problem(request.item())
                .flatMap(problem -> problem.complexity().spaceFactor())
                .filter(text(request.context(), "space")::equals);
        return asBound(request, "space", Bound::isSpace, said -> new ComplexityClaim("", said, ""))
                .orElseGet(() -> new Costs("", factor.orElseGet(() -> growth(request.context(), "space"))));
    }

    /// Variables have to be letters here, or any word would pass for n.
    private static Optional<Costs> asBound(
            RoundExerciseRequest request,
            String name,
            BiPredicate<Bound, String> isBound,
            Function<String, ComplexityClaim> claim) {
        String said = text(request.context(), name).replaceFirst("^O\\((.*)\\)$", "$1");
        boolean hasOnlyLetters = BoundExpression.variables(said).stream().allMatch(each -> each.length() == 1);
        return request.mock()
                .problem(request.item())
                .filter(problem -> hasOnlyLetters
                        && problem.bound().filter(it -> isBound.test(it, said)).isPresent())
                .map(problem -> Costs.of(claim.apply(said), ComplexityGoal.of(problem)));
    }

    public static Submission submission(RoundExerciseState item, Language language, String source) {
        try {
            return Submission.of(item.exercise().slug(), language, source);
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Invalid code", HumanFormat.capitalize(String.valueOf(e.getMessage())) + ".");
        }
    }
}
