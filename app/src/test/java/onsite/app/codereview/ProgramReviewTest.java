package onsite.app.codereview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import onsite.app.codereview.ProgramReview.Claim;
import onsite.app.codereview.ProgramReview.Outcome;
import onsite.app.codereview.ReviewEvent.Answer;
import onsite.app.codereview.ReviewEvent.ProgramRun;
import onsite.app.codereview.ReviewProgram.Flaw;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramReviewTest {
    @Test
    void anAnswerCountsEvenIfTheRunThatIllustratesItFails() {
        var program = new ReviewProgram(ExerciseId.of("two-sum"), "a", Language.GO, "code", Flaw.WRONG, "", "");
        var verifier = new ClaimVerifier(program, (_, _, _) -> {
            throw new IllegalArgumentException("Go isn't installed.");
        });
        var answer = new Answer(Claim.WRONG, "", "", "", verifier.ofFlaw(Optional.empty()));
        var review = new ProgramReview(program);
        review.answered(answer, Duration.ZERO);
        assertThat(review.outcome()).contains(Outcome.CAUGHT);
        assertThat(review.shown().message()).contains("couldn't run it");
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, merge, '', '', MERGED",
        "NONE, suspect, '', '', ACCUSED",
        "NONE, slow, n^2, '', ACCUSED",
        "NONE, wrong, '', '', ACCUSED",
        "NONE, wrong, '', yes, CAUGHT",
        "WRONG, merge, '', yes, MISSED",
        "WRONG, slow, n^2, yes, MISSED",
        "WRONG, suspect, '', yes, UNPROVEN",
        "WRONG, wrong, '', yes, CAUGHT",
        "SLOW, merge, '', '', MISSED",
        "SLOW, suspect, '', '', MISSED",
        "SLOW, slow, n^2, '', CAUGHT",
        "SLOW, slow, 2^n, '', UNPROVEN"
    })
    void onlyAProvenClaimIsACatch(Flaw flaw, String claim, String growth, String fails, Outcome outcome) {
        var review = new ProgramReview(
                new ReviewProgram(ExerciseId.of("two-sum"), "a", Language.GO, "code", flaw, "", "n^2 log n"));
        var run = new ProgramRun("", "", "", !fails.isEmpty(), "", "", "");
        review.answered(
                new Answer(Identified.of(Claim.class, claim).orElseThrow(), growth, "", "", run), Duration.ZERO);
        assertThat(review.outcome()).contains(outcome);
    }
}
