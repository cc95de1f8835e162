package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AbandonedMeasurementsTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAnnouncedJudgementStaysAsItIs(boolean hasStarted) throws Exception {
        Fixture.assumeInstalled(Language.PYTHON);
        var announced = new ArrayList<Judgement>();
        var abandoned = new CompletableFuture<Boolean>() {
            // The judge calls this when it has started a process to measure.
            @Override
            public CompletableFuture<Void> thenRun(Runnable kill) {
                complete(true);
                return super.thenRun(kill);
            }
        };
        var progress = new JudgingListener() {
            @Override
            public void explaining(Judgement verdict) {
                announced.add(verdict);
                if (!hasStarted) {
                    abandoned.complete(true);
                }
            }

            @Override
            public CompletableFuture<?> abandoned() {
                return abandoned;
            }
        };
        Problem problem = Fixture.problem("two-sum");
        var submission = Submission.of(problem.slug(), Language.PYTHON, Fixture.TWO_SUM_PYTHON);

        Judgement judgement = Fixture.judge().judge(problem, submission, new TestScope.All(), progress);

        assertThat(abandoned).isDone();
        assertThat(announced).containsExactly(judgement);
        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(judgement.complexity().orElseThrow().memory()).isEmpty();
    }
}
