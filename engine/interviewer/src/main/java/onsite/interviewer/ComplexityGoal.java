package onsite.interviewer;

import java.util.Optional;
import java.util.regex.Pattern;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;

/// Compares what a candidate claims with a coding problem's expected complexity.
///
/// @param sizeMeans what n counts, such as `cells`; may be empty
/// @param spaceFactor the variable that the space depends on, if it isn't n
/// @param taught the best time in the editorial's own variables, such as `n · k`; may be empty
public record ComplexityGoal(
        TargetComplexity time,
        ComplexityClass space,
        String sizeMeans,
        Optional<String> spaceFactor,
        ComplexityClaim taught) {
    private static final Pattern PRODUCT = Pattern.compile("times|cells|pixels|matrix| in all ");

    public static ComplexityGoal of(Problem problem) {
        return new ComplexityGoal(
                TargetComplexity.of(problem),
                problem.complexity().space(),
                problem.complexity().sizeMeans(),
                problem.complexity().spaceFactor(),
                taughtIn(problem.editorial()));
    }

    private static ComplexityClaim taughtIn(String editorial) {
        return editorial
                .lines()
                .filter(line -> line.startsWith("## Best") && line.contains("O("))
                .map(heading -> ComplexityClaim.in(heading.substring(heading.indexOf("O("))))
                .findFirst()
                .orElse(ComplexityClaim.NONE);
    }

    /// The claimed time in terms of the problem's n. People name their own variables, so a claim that has others only
    /// counts if it can mean the expected time. Otherwise, this is empty, and the interviewer asks again.
    public Optional<ComplexityClass> readTime(ComplexityClaim claim) {
        String expression = isAboutOneCall(claim) ? claim.perOperation() : claim.time();
        if (expression.isEmpty()) {
            return resembles(claim.perOperation(), taught.perOperation())
                    ? Optional.of(time.total())
                    : Optional.empty();
        }
        Optional<ComplexityClass> read = inTermsOfN(GrowthExpression.parse(expression));
        return read.filter(this::isExpected).isEmpty() && isTaught(expression) ? Optional.of(time.total()) : read;
    }

    /// In "O(n) to build, then O(log n) per pick", the first time is only the constructor's.
    private boolean isAboutOneCall(ComplexityClaim claim) {
        boolean hasSetup = sizeMeans.endsWith(" plus calls");
        return time.perCall()
                && !claim.perOperation().isEmpty()
                && (claim.time().isEmpty() || hasSetup);
    }

    /// Tests grow in one direction only, and people count the others, too. A loop over the digits of an integer takes
    /// constant time for the judge, and logarithmic time for them.
    private boolean isTaught(String expression) {
        boolean countsDigits = time.total() == ComplexityClass.CONSTANT && resembles(expression, "log n");
        return countsDigits || resembles(expression, taught.time()) || resembles(expression, taught.perOperation());
    }

    private static boolean resembles(String one, String other) {
        return !one.isEmpty()
                && !other.isEmpty()
                && GrowthExpression.parse(one).resembles(GrowthExpression.parse(other));
    }

    private Optional<ComplexityClass> inTermsOfN(GrowthExpression growth) {
        Optional<ComplexityClass> read = growth.toClass();
        if (read.equals(Optional.of(ComplexityClass.EXPONENTIAL))) {
            // There are exponentially many subsets, and listing them is linear in the answer.
            return sizeMeans.endsWith("in the answer") ? Optional.of(time.total()) : read;
        }
        if (PRODUCT.matcher(sizeMeans).find() && growth.degree() > 1) {
            return growth.perProduct().toClass().filter(this::isExpected);
        }
        if (revealsMethod()) {
            return Optional.empty();
        }
        return growth.isPlain() ? read : read.filter(this::isExpected);
    }

    /// The claimed space, as a notation. One in other variables stays as it was said.
    public String readSpace(ComplexityClaim claim) {
        GrowthExpression growth = GrowthExpression.parse(claim.space());
        if (claim.space().isEmpty() || !growth.isPlain()) {
            return claim.space();
        }
        return growth.toClass().map(ComplexityClass::notation).orElse(claim.space());
    }

    private boolean isExpected(ComplexityClass stated) {
        return time.read(stated) == time.total();
    }

    /// "Coins times amount" is the size of the table that solves the problem.
    private boolean revealsMethod() {
        return sizeMeans.contains(" times ");
    }

    /// A sentence that defines n, with a leading space; may be empty.
    String aboutN() {
        if (time.perCall()) {
            return " I mean the time per call.";
        }
        return revealsMethod() ? "" : HumanFormat.aboutN(sizeMeans);
    }

    String askToRestate() {
        return revealsMethod()
                ? "Can you put that in big O, with a variable for each input that matters?"
                : "What's that in big O, in terms of n alone, in the worst case?" + aboutN();
    }

    /// Positive if the claim is slower than expected, and negative if it's faster.
    int compare(ComplexityClass stated) {
        return time.read(stated).compareTo(time.total());
    }

    /// For a model.
    public String describe() {
        return time.words(time.total()) + " time and O(" + spaceFactor.orElse(space.notation()) + ") space."
                + HumanFormat.aboutN(sizeMeans);
    }
}
