package onsite.app.platform.report;

import java.util.Optional;
import onsite.app.platform.text.ComplexityDescriber;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Bound;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.TestAuthor;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// The one-sentence summary beside a verdict. It only claims what was measured.
public final class VerdictSummary {
    private VerdictSummary() {}

    public static String of(Judgement judgement, TestScope scope) {
        return of(judgement, scope, Optional.empty());
    }

    static String of(Judgement judgement, TestScope scope, Optional<Problem> problem) {
        Optional<Bound> bound = problem.map(TargetComplexity::of).flatMap(TargetComplexity::unmeasuredBound);
        ComplexityDescriber words = ComplexityDescriber.PRETTY.about(problem);
        boolean accepted = judgement.verdict() == Verdict.ACCEPTED;
        boolean hasOnlyExamples = judgement
                .evidence(TestAuthor.class)
                .filter(author -> !author.runsGeneratedCode())
                .isPresent();
        if (hasOnlyExamples) {
            return accepted ? "" : passed(judgement, "example");
        }
        if (judgement.followUp().isPresent()) {
            return "Follow-up: " + judgement.followUp().get().question();
        }
        String tests = passed(judgement, scope instanceof TestScope.Custom ? "input" : "test");
        return switch (scope) {
            case TestScope.Custom _ -> tests;
            case TestScope.Samples _ -> accepted ? "The samples passed. Submit to run all tests." : tests;
            case TestScope.All _ ->
                accepted
                        ? judgement
                                .complexity()
                                .filter(VerdictSummary::isTelling)
                                .flatMap(time ->
                                        bound.isPresent() ? besideBound(time, bound.get()) : growth(time, words))
                                .orElse(tests)
                        : tests;
        };
    }

    /// Such as `14 of 16 scenarios passed.` Empty if none did, or if all did and the code was rejected for another
    /// reason.
    ///
    /// @param what the singular noun for the judge's unit, such as `test`
    public static String passed(Judgement judgement, String what) {
        int total = judgement.testsTotal();
        if (judgement.testsPassed() == 0) {
            return "";
        }
        if (judgement.testsPassed() < total) {
            return judgement.testsPassed() + " of " + total + " " + what + "s passed.";
        }
        if (judgement.verdict() != Verdict.ACCEPTED) {
            return "";
        }
        return switch (total) {
            case 1 -> "The " + what + " passed.";
            case 2 -> "Both " + what + "s passed.";
            default -> "All " + total + " " + what + "s passed.";
        };
    }

    /// A brute force measures as exponential, just like the best search, so that earns no praise.
    private static boolean isTelling(MeasuredComplexity time) {
        return !time.measured().equals(Optional.of(ComplexityClass.EXPONENTIAL))
                || !time.isAsExpected()
                || time.timesReference().isPresent();
    }

    /// The judge only knows how the code grew on the tests, not whether it has the bound.
    private static Optional<String> besideBound(MeasuredComplexity time, Bound bound) {
        String speed = time.timesReference().isPresent() ? "Slower than" : "Scales as well on our tests as";
        return time.measured()
                .map(_ -> (time.isAsExpected() ? speed : "Scales worse than") + " our solution, which takes "
                        + bound.describeTime() + ".");
    }

    private static Optional<String> growth(MeasuredComplexity time, ComplexityDescriber words) {
        return time.measured().map(measured -> {
            String about = "About " + words.o(measured) + ", ";
            if (!time.isAsExpected()) {
                return about + "but " + words.o(time.expected()) + " is possible.";
            }
            return about
                    + (time.timesReference().isPresent() ? "but slower than our solution." : "as fast as expected.");
        });
    }

    /// Whether the code was rejected, or is slower than it should be.
    static boolean isRejectedOrSlow(Judgement judgement) {
        return judgement.verdict() != Verdict.ACCEPTED
                || judgement.followUp().filter(Judgement.FollowUp::slow).isPresent()
                || judgement
                        .complexity()
                        .filter(time -> time.timesReference().isPresent()
                                || (time.measured().isPresent() && !time.isAsExpected()))
                        .isPresent();
    }
}
