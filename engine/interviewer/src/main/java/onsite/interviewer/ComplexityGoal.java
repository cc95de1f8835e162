package onsite.interviewer;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.coach.mock.StatedCost;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Bound;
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
                problem.bound().map(ComplexityGoal::taughtBy).orElseGet(() -> taughtIn(problem.editorial())));
    }

    private static ComplexityClaim taughtBy(Bound bound) {
        return bound.per().isPresent()
                ? new ComplexityClaim("", "", bound.time())
                : new ComplexityClaim(bound.time(), "", "");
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
        Optional<ComplexityClass> read = readByLeadingTerm(claim);
        return read.filter(this::isExpected).isEmpty() && statesBound(claim) ? Optional.of(time.spoken()) : read;
    }

    /// Whether the claimed time is the bound or one of its other forms, with any names for the variables.
    public boolean statesBound(ComplexityClaim claim) {
        // "Lookups are O(1)" is only about the whole solution if a test makes many calls.
        boolean mayBePerCall = time.perCall() || !taught.perOperation().isEmpty() || sizeMeans.startsWith("queries");
        return (mayBePerCall || !claim.time().isEmpty())
                && time.bound().filter(bound -> bound.isTime(timeIn(claim))).isPresent();
    }

    private String timeIn(ComplexityClaim claim) {
        return isAboutOneCall(claim) || claim.time().isEmpty() ? claim.perOperation() : claim.time();
    }

    /// The words for [#readTime]'s result; empty if that says the same.
    public String quoteTime(ComplexityClaim claim) {
        return readTime(claim).map(read -> quote(timeIn(claim), read)).orElse("");
    }

    /// The words for [#readSpace]'s result; empty if that says the same.
    public String quoteSpace(ComplexityClaim claim) {
        return ComplexityClass.of(readSpace(claim))
                .map(read -> quote(claim.space(), read))
                .orElse("");
    }

    private String quote(String expression, ComplexityClass read) {
        Optional<ComplexityClass> spelled = StatedCost.spelledBy(expression);
        if (time.bound().isEmpty() || spelled.equals(Optional.of(read))) {
            return "";
        }
        return spelled.map(HumanFormat::growth).orElse(expression);
    }

    private Optional<ComplexityClass> readByLeadingTerm(ComplexityClaim claim) {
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
        // A right O(1) may leave out the answer or a sort, which the judge counts.
        boolean isBound =
                time.bound().filter(bound -> bound.isSpace(claim.space())).isPresent();
        return growth.toClass()
                .map(read -> isBound ? atLeastExpected(read) : read)
                .map(ComplexityClass::notation)
                .orElse(claim.space());
    }

    private ComplexityClass atLeastExpected(ComplexityClass read) {
        return read.compareTo(space) > 0 ? read : space;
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
        // Exponential time is exponential in any n, and the statement may have its own.
        return revealsMethod() || time.total() == ComplexityClass.EXPONENTIAL ? "" : HumanFormat.aboutN(sizeMeans);
    }

    Reply askToRestate(Move move) {
        String words = revealsMethod()
                ? "Can you put that in big O, with a variable for each input that matters?"
                : "What's that in big O, in terms of n alone, in the worst case?" + aboutN();
        return Reply.about(move, Topic.Complexity.of(Topic.Doubt.UNREADABLE), words);
    }

    /// Positive if the claim is slower than expected, and negative if it's faster.
    int compare(StatedCost stated) {
        return time.read(stated.growth()).compareTo(time.total());
    }

    /// Whether a time that's too fast may be the rules' mistake, because the message also has the right one.
    boolean mayBeMisheard(StatedCost stated, CandidateMessage message) {
        return compare(stated) < 0
                && ComplexityClaim.bounds(message.text()).stream()
                        .filter(bound -> !bound.equals(message.claim().space()))
                        .flatMap(bound -> readTime(new ComplexityClaim(bound, "", "")).stream())
                        .anyMatch(this::isExpected);
    }

    /// For a model.
    public String describe() {
        return time.bound().map(ComplexityGoal::describe).orElseGet(this::describeMeasured);
    }

    private static String describe(Bound bound) {
        return bound.describe()
                + alsoRight("time", bound.also().time())
                + alsoRight("space", bound.also().space())
                + " Any names for the variables are fine. Let the candidate find them: they can give the method away.";
    }

    private static String alsoRight(String what, List<String> forms) {
        return forms.isEmpty() ? "" : " Also right for the " + what + ": O(" + String.join("), O(", forms) + ").";
    }

    private String describeMeasured() {
        return time.words(time.total()) + " time and O(" + spaceFactor.orElse(space.notation()) + ") space."
                + HumanFormat.aboutN(sizeMeans);
    }
}
