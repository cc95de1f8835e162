package onsite.coach.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.coach.mock.EditorExerciseScore.Solved;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;

class EditorExerciseScoreTest {
    private static Scorecard solved(boolean hintsTell, int minutes, boolean readSolution, Integer... hints) {
        var solved = new Solved(Duration.ofMinutes(minutes), readSolution, List.of(hints));
        return new EditorExerciseScore(hintsTell, 40, false, List.of(Verdict.ACCEPTED), "Accepted", Optional.of(solved))
                .scorecard();
    }

    private static Scorecard unsolved(boolean early, Verdict... verdicts) {
        return new EditorExerciseScore(false, 40, early, List.of(verdicts), "Deadlock", Optional.empty()).scorecard();
    }

    @Test
    void acceptedCodeIsAYesUpToHalfAgainTheTime() {
        assertThat(solved(false, 60, false).vote()).contains(Grade.YES);
        assertThat(solved(false, 60, false).most()).isZero();
        assertThat(solved(false, 61, false).vote()).contains(Grade.NO);
        assertThat(solved(false, 61, false).headline()).containsExactly("Your code is right.", "It took too long.");
    }

    @Test
    void readingTheSolutionIsANo() {
        assertThat(solved(false, 5, true).vote()).contains(Grade.NO);
        assertThat(solved(true, 61, true, 2).headline()).endsWith("You read the solution first.");
    }

    @Test
    void theThirdHintCostsTheVoteOnlyIfItGivesTheAnswerAway() {
        assertThat(solved(true, 5, false, 0, 1).vote()).contains(Grade.YES);
        assertThat(solved(true, 5, false, 0, 1, 2).vote()).contains(Grade.NO);
        assertThat(solved(false, 5, false, 0, 1, 2).vote()).contains(Grade.YES);
    }

    @Test
    void anEarlyEndHasAVoteOnlyIfCodeRanAndFailed() {
        assertThat(unsolved(true, Verdict.COMPILE_ERROR, Verdict.JUDGE_ERROR, Verdict.ACCEPTED)
                        .vote())
                .isEmpty();
        assertThat(unsolved(true, Verdict.WRONG_ANSWER, Verdict.COMPILE_ERROR).vote())
                .contains(Grade.NO);
        assertThat(unsolved(false, Verdict.COMPILE_ERROR).vote()).contains(Grade.NO);
    }

    @Test
    void theRowSaysHowFarTheCandidateGot() {
        assertThat(unsolved(false, Verdict.ACCEPTED).marks().getFirst().measured())
                .isEqualTo("You didn't get through the last stage.");
        assertThat(unsolved(false, Verdict.WRONG_ANSWER).marks().getFirst().measured())
                .isEqualTo("Your last submission: Deadlock.");
    }

    @Test
    void tooMuchHelpOrASilentBugFixIsANo() {
        assertThat(afterTalking(2, false).vote()).contains(Grade.YES);
        assertThat(afterTalking(2.5, false).vote()).contains(Grade.NO);
        assertThat(afterTalking(0, true).vote()).contains(Grade.NO);
    }

    private static Scorecard afterTalking(double helpPerStage, boolean unexplained) {
        var solved = new Solved(Duration.ZERO, false, List.of(), helpPerStage, unexplained);
        return new EditorExerciseScore(false, 40, false, List.of(Verdict.ACCEPTED), "Accepted", Optional.of(solved))
                .scorecard();
    }
}
