package onsite.app.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.exercise.ExerciseId;
import onsite.exercise.Growth;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.Language;
import onsite.exercise.Scope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Test;

class GistTest {
    private static final Scope ALL = new Scope.All();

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
        Judgement fast = accepted(Optional.of(Growth.LINEAR), Optional.empty());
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
                Optional.of(open));

        assertThat(Gist.of(judgement, ALL)).isEqualTo("Follow-up: What if the list is empty?");
    }

    private static Judgement accepted(Optional<Growth> measured, Optional<Double> timesReference) {
        var time = new MeasuredComplexity(
                Growth.LINEAR, measured, 1, List.of(), Optional.empty(), Optional.empty(), timesReference);
        return judged(Verdict.ACCEPTED, 64, Optional.of(time));
    }

    @Test
    void speedIsPraisedOnlyIfItWasMeasured() {
        Judgement fast = accepted(Optional.of(Growth.LINEAR), Optional.empty());

        assertThat(Gist.of(fast, ALL)).isEqualTo("About O(n), as fast as expected.");
        assertThat(Gist.isRejectedOrSlow(fast)).isFalse();
        assertThat(Gist.of(accepted(Optional.empty(), Optional.empty()), ALL)).isEqualTo("All 64 tests passed.");
    }

    @Test
    void acceptedCodeThatIsSlowIsToldSo() {
        Judgement quadratic = accepted(Optional.of(Growth.QUADRATIC), Optional.empty());
        Judgement sluggish = accepted(Optional.of(Growth.LINEAR), Optional.of(9.0));

        assertThat(Gist.of(quadratic, ALL)).isEqualTo("About O(n²), but O(n) is possible.");
        assertThat(Gist.of(sluggish, ALL)).isEqualTo("About O(n), but slower than our solution.");
        assertThat(List.of(quadratic, sluggish)).allMatch(Gist::isRejectedOrSlow);
    }

    @Test
    void passingTheSamplesIsNotTheEnd() {
        assertThat(Gist.of(judged(Verdict.ACCEPTED, 64, Optional.empty()), new Scope.Samples()))
                .contains("Submit to run all tests");
    }

    @Test
    void rejectedCodeShowsNeitherAZeroNorThatAllTestsPassed() {
        assertThat(Gist.of(judged(Verdict.WRONG_ANSWER, 12, Optional.empty()), ALL))
                .isEqualTo("12 of 64 tests passed.");
        assertThat(Gist.of(judged(Verdict.WRONG_ANSWER, 0, Optional.empty()), ALL))
                .isEmpty();
        assertThat(Gist.of(judged(Verdict.WRONG_ANSWER, 64, Optional.empty()), ALL))
                .isEmpty();
    }
}
