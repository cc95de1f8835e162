package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Other programs that keep every processor busy don't change a verdict.
class BusyMachineTest {
    private static final int PROGRAMS_PER_CORE = 8;

    @BeforeAll
    static void needsPython() {
        Fixture.assumeInstalled(Language.PYTHON);
    }

    @Test
    void whoWaitsForAProcessorDoesNotSleep() throws IOException, InterruptedException {
        Problem problem = ProblemVariants.withWall(Fixture.problem("two-sum"), Duration.ofSeconds(1));
        List<Process> others = new ArrayList<>();
        try {
            for (int i = 0; i < PROGRAMS_PER_CORE * Runtime.getRuntime().availableProcessors(); i++) {
                others.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
            }
            Judgement judgement = Fixture.judge()
                    .verdict(problem, Submission.of(problem.slug(), Language.PYTHON, Fixture.TWO_SUM_PYTHON));

            assertThat(judgement.failure()).isEmpty();
            assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        } finally {
            others.forEach(Process::destroyForcibly);
        }
    }
}
