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
public record ComplexityGoal(
        TargetComplexity time, ComplexityClass space, String sizeMeans, Optional<String> spaceFactor) {
    private static final Pattern PRODUCT = Pattern.compile("times|cells|pixels|matrix| in all ");

    public static ComplexityGoal of(Problem problem) {
        return new ComplexityGoal(
                TargetComplexity.of(problem),
                problem.complexity().space(),
                problem.complexity().sizeMeans(),
                problem.complexity().spaceFactor());
    }

    /// The claimed time in terms of the problem's n. People name their own variables, so a claim that has others only
    /// counts if it can mean the expected time. Otherwise, this is empty, and the interviewer asks again.
    public Optional<ComplexityClass> readTime(ComplexityClaim claim) {
        String expression = claim.time().isEmpty() && time.perCall() ? claim.perOperation() : claim.time();
        if (expression.isEmpty()) {
            return Optional.empty();
        }
        GrowthExpression growth = GrowthExpression.parse(expression);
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
    String describe() {
        return time.words(time.total()) + " time and O(" + spaceFactor.orElse(space.notation()) + ") space."
                + HumanFormat.aboutN(sizeMeans);
    }
}
