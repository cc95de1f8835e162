package onsite.app.platform.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.app.TestContent;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Test;

class VerdictSummaryTest {
    private static final TestScope ALL = new TestScope.All();

    private static Judgement judged(Verdict verdict, int passed, Optional<MeasuredComplexity> time) {
        return new Judgement(
                verdict,
                ExerciseId.of("two-sum"),
                Language.JAVA,
                passed,
                64,
                Optional.empty(),
                List.of(),
                List.of(),
                time,
                Timings.NONE,
                0,
                "");
    }

    @Test
    void aFollowUpReplacesAllPraise() {
        Judgement fast = accepted(Optional.of(ComplexityClass.LINEAR), Optional.empty());
        var open = new Judgement.FollowUp("What if the list is empty?", false, Optional.empty());
        var judgement = new Judgement(
                fast.verdict(),
                fast.exercise(),
                fast.language(),
                64,
                64,
                Optional.empty(),
                List.of(),
                List.of(),
                fast.complexity(),
                Timings.NONE,
                0,
                "",
                Optional.of(open),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(VerdictSummary.of(judgement, ALL)).isEqualTo("Follow-up: What if the list is empty?");
    }

    private static Judgement accepted(Optional<ComplexityClass> measured, Optional<Double> timesReference) {
        var time = new MeasuredComplexity(
                ComplexityClass.LINEAR, measured, 1, List.of(), Optional.empty(), Optional.empty(), timesReference);
        return judged(Verdict.ACCEPTED, 64, Optional.of(time));
    }

    @Test
    void speedIsPraisedOnlyIfItWasMeasured() {
        Judgement fast = accepted(Optional.of(ComplexityClass.LINEAR), Optional.empty());

        assertThat(VerdictSummary.of(fast, ALL)).isEqualTo("About O(n), as fast as expected.");
        assertThat(VerdictSummary.isRejectedOrSlow(fast)).isFalse();
        assertThat(VerdictSummary.of(accepted(Optional.empty(), Optional.empty()), ALL))
                .isEqualTo("All 64 tests passed.");
    }

    @Test
    void aBoundInOtherVariablesIsOurSolutionsAndNotTheCodes() {
        Optional<Problem> graph = TestContent.all().catalog().problem(new Slug("clone-graph"));
        Judgement fast = accepted(Optional.of(ComplexityClass.LINEAR), Optional.empty());
        Judgement quadratic = accepted(Optional.of(ComplexityClass.QUADRATIC), Optional.empty());

        assertThat(VerdictSummary.of(fast, ALL, graph))
                .isEqualTo("Scales as well on our tests as our solution, which takes O(V + E) time,"
                        + " where V is the number of nodes and E is the number of edges.");
        assertThat(VerdictSummary.of(quadratic, ALL, graph)).startsWith("Scales worse than our solution");
    }

    @Test
    void acceptedCodeThatIsSlowIsToldSo() {
        Judgement quadratic = accepted(Optional.of(ComplexityClass.QUADRATIC), Optional.empty());
        Judgement sluggish = accepted(Optional.of(ComplexityClass.LINEAR), Optional.of(9.0));

        assertThat(VerdictSummary.of(quadratic, ALL)).isEqualTo("About O(n²), but O(n) is possible.");
        assertThat(VerdictSummary.of(sluggish, ALL)).isEqualTo("About O(n), but slower than our solution.");
        assertThat(List.of(quadratic, sluggish)).allMatch(VerdictSummary::isRejectedOrSlow);
    }

    @Test
    void passingTheSamplesIsNotTheEnd() {
        assertThat(VerdictSummary.of(judged(Verdict.ACCEPTED, 64, Optional.empty()), new TestScope.Samples()))
                .contains("Submit to run all tests");
    }

    @Test
    void rejectedCodeShowsNeitherAZeroNorThatAllTestsPassed() {
        assertThat(VerdictSummary.of(judged(Verdict.WRONG_ANSWER, 12, Optional.empty()), ALL))
                .isEqualTo("12 of 64 tests passed.");
        assertThat(VerdictSummary.of(judged(Verdict.WRONG_ANSWER, 0, Optional.empty()), ALL))
                .isEmpty();
        assertThat(VerdictSummary.of(judged(Verdict.WRONG_ANSWER, 64, Optional.empty()), ALL))
                .isEmpty();
    }

    @Test
    void exponentialTimeIsNotPraisedBecauseABruteForceHasItToo() {
        Optional<Problem> search = TestContent.all().catalog().problem(new Slug("generate-parentheses"));
        var time = new MeasuredComplexity(
                ComplexityClass.EXPONENTIAL, Optional.of(ComplexityClass.EXPONENTIAL), 9, List.of());

        assertThat(VerdictSummary.of(judged(Verdict.ACCEPTED, 64, Optional.of(time)), ALL, search))
                .isEqualTo("All 64 tests passed.");
    }
}
