package onsite.coach.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.coach.mock.EditorMeasurement.Solved;
import onsite.debrief.Ceiling;
import onsite.debrief.Measured;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;

/// The ceilings of an exercise in the shared editor, in a round of 40 minutes.
class EditorMeasurementTest {
    private static Measured measured(boolean hintsTell, Solved code, Verdict... verdicts) {
        return new EditorMeasurement(hintsTell, 40, false, List.of(verdicts), "Accepted", Optional.of(code))
                .measurement()
                .measured();
    }

    private static Measured solvedIn(int minutes, boolean readSolution) {
        return measured(
                false, new Solved(Duration.ofMinutes(minutes), readSolution, List.of(), 0, 1), Verdict.ACCEPTED);
    }

    private static Measured helped(boolean hintsTell, int stages, int help, Integer... hints) {
        return measured(
                hintsTell, new Solved(Duration.ofMinutes(5), false, List.of(hints), help, stages), Verdict.ACCEPTED);
    }

    private static Measurement unsolved(boolean early, Verdict... verdicts) {
        return new EditorMeasurement(false, 40, early, List.of(verdicts), "Deadlock", Optional.empty()).measurement();
    }

    private static void assertCapped(Measured measured, Grade grade) {
        assertThat(measured.ceiling().map(Ceiling::grade)).contains(grade);
        assertThat(measured.alone()).contains(grade);
    }

    @Test
    void acceptedCodeIsAYesUpToHalfAgainTheTime() {
        assertThat(solvedIn(60, false).alone()).contains(Grade.YES);
        assertThat(solvedIn(61, false).alone()).contains(Grade.NO);
        assertThat(solvedIn(61, false).ceiling()).isEmpty();
        assertThat(solvedIn(61, false).headline())
                .containsExactly("Accepted in 61 minutes, with no hints.", "That's too long for this round.");
    }

    @Test
    void codeThatWasNeverAcceptedIsAtMostANo() {
        assertCapped(unsolved(false, Verdict.WRONG_ANSWER).measured(), Grade.NO);
        assertCapped(unsolved(false, Verdict.ACCEPTED).measured(), Grade.NO);
    }

    @Test
    void openingTheSolutionIsAtMostANo() {
        assertCapped(solvedIn(5, true), Grade.NO);
        assertThat(solvedIn(61, true).headline()).endsWith("You had just opened the solution.");
    }

    @Test
    void oneHintRulesOutAStrongYesAndMoreThanTwoForEachStageRuleOutAYes() {
        assertCapped(helped(false, 1, 1), Grade.YES);
        assertCapped(helped(false, 1, 2), Grade.YES);
        assertCapped(helped(false, 1, 3), Grade.NO);
        assertCapped(helped(false, 2, 4), Grade.YES);
        assertCapped(helped(false, 2, 5), Grade.NO);
    }

    @Test
    void theThirdHintRulesOutAYesOnlyIfItGivesTheAnswerAway() {
        assertCapped(helped(true, 1, 2, 0, 1), Grade.YES);
        assertCapped(helped(true, 1, 1, 2), Grade.NO);
        assertCapped(helped(false, 1, 1, 2), Grade.YES);
    }

    @Test
    void failedSubmissionsAreCountedButSetNoCeiling() {
        Measured measured = measured(
                false,
                new Solved(Duration.ofMinutes(5), false, List.of(), 0, 1),
                Verdict.COMPILE_ERROR,
                Verdict.WRONG_ANSWER,
                Verdict.ACCEPTED);

        assertThat(measured.ceiling()).isEmpty();
        assertThat(measured.facts().getFirst().line()).isEqualTo("- Submissions: 3. 1 failed.");
    }

    @Test
    void anEarlyEndCountsOnlyIfCodeRanAndFailed() {
        assertThat(unsolved(true, Verdict.COMPILE_ERROR, Verdict.JUDGE_ERROR, Verdict.ACCEPTED)
                        .counts())
                .isFalse();
        assertThat(unsolved(true, Verdict.WRONG_ANSWER, Verdict.COMPILE_ERROR).counts())
                .isTrue();
        assertThat(unsolved(false, Verdict.COMPILE_ERROR).counts()).isTrue();
    }

    @Test
    void aFactSaysHowFarTheCandidateGot() {
        assertThat(unsolved(false, Verdict.ACCEPTED)
                        .measured()
                        .facts()
                        .getFirst()
                        .text())
                .isEqualTo("You didn't get through the last stage.");
        assertThat(unsolved(false, Verdict.WRONG_ANSWER)
                        .measured()
                        .facts()
                        .getFirst()
                        .text())
                .isEqualTo("The last one: Deadlock.");
    }
}
