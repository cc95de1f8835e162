package onsite.app.platform.submissions;

import static onsite.exercise.Verdict.ACCEPTED;
import static onsite.exercise.Verdict.TIME_LIMIT_EXCEEDED;
import static onsite.exercise.Verdict.WRONG_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.sandbox.HostFailure;
import org.junit.jupiter.api.Test;

class PauseRetryingGraderTest {
    private static final Submission SUBMISSION = Submission.of(new Slug("two-sum"), Language.JAVA, "class Solution {}");

    private final MovedClock clock = new MovedClock();
    private final List<Verdict> announced = new ArrayList<>();

    @Test
    void runningOutOfTimeDuringAStallDoesNotCount() throws Exception {
        assertThat(judge(stalled(TIME_LIMIT_EXCEEDED), smooth(ACCEPTED))).isEqualTo(ACCEPTED);
        assertThat(announced).containsExactly(ACCEPTED);
    }

    @Test
    void aSlowProgramStaysSlow() throws Exception {
        assertThat(judge(stalled(TIME_LIMIT_EXCEEDED), smooth(TIME_LIMIT_EXCEEDED)))
                .isEqualTo(TIME_LIMIT_EXCEEDED);
        assertThat(announced).containsExactly(TIME_LIMIT_EXCEEDED);
    }

    @Test
    void otherVerdictsCountDespiteAStall() throws Exception {
        assertThat(judge(stalled(WRONG_ANSWER))).isEqualTo(WRONG_ANSWER);
    }

    @Test
    void aStallAfterTheAnnouncementChangesNothing() throws Exception {
        Grader late = (submission, scope, progress) -> {
            Judgement judgement = smooth(TIME_LIMIT_EXCEEDED).grade(submission, scope, progress);
            clock.pass(Duration.ofMinutes(1));
            return judgement;
        };

        assertThat(judge(late)).isEqualTo(TIME_LIMIT_EXCEEDED);
    }

    @Test
    void aComputerThatKeepsStallingGivesNoVerdict() throws Exception {
        Grader slow = stalled(TIME_LIMIT_EXCEEDED);

        assertThat(judge(slow, slow, slow)).isEqualTo(Verdict.JUDGE_ERROR);
        assertThat(announced).isEmpty();
    }

    @Test
    void aCompilerThatWasPausedGetsAnotherTry() throws Exception {
        assertThat(judge(stalled(Verdict.COMPILE_ERROR), smooth(ACCEPTED))).isEqualTo(ACCEPTED);
    }

    @Test
    void troubleWithTheMachineGetsOneMoreTry() throws Exception {
        Grader troubled = (code, _, _) -> Judgement.error(code, HostFailure.RESOURCES.sentence(), "");

        assertThat(judge(troubled, smooth(ACCEPTED))).isEqualTo(ACCEPTED);
        assertThat(judge(troubled, troubled)).isEqualTo(Verdict.JUDGE_ERROR);
    }

    /// Expects exactly these tries.
    private Verdict judge(Grader... tries) throws InterruptedException {
        Deque<Grader> left = new ArrayDeque<>(List.of(tries));
        var listener = new JudgingListener() {
            @Override
            public void explaining(Judgement verdict) {
                announced.add(verdict.verdict());
            }
        };
        Grader each = (code, scope, progress) -> left.remove().grade(code, scope, progress);
        Judgement judgement = new PauseRetryingGrader(each, clock).grade(SUBMISSION, new TestScope.All(), listener);
        assertThat(left).isEmpty();
        return judgement.verdict();
    }

    private Grader stalled(Verdict verdict) {
        return (submission, scope, progress) -> {
            clock.pass(Duration.ofMinutes(1));
            return smooth(verdict).grade(submission, scope, progress);
        };
    }

    private static Grader smooth(Verdict verdict) {
        return (submission, scope, progress) -> {
            var judgement = new Judgement(
                    verdict,
                    submission.exercise(),
                    submission.language(),
                    verdict == ACCEPTED ? 1 : 0,
                    1,
                    Optional.of(Judgement.Failure.of("it failed", Optional.empty()))
                            .filter(_ -> verdict != ACCEPTED),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    Judgement.Timings.NONE,
                    0,
                    "");
            progress.explaining(judgement);
            return judgement;
        };
    }
}
