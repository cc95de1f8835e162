package onsite.judge.tests;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Problem;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.HarnessSession;
import onsite.runner.run.RunLog;

/// Runs a program on small tests, and goes on after one that it can't finish. No verdict depends on this.
public record SmallTestRunner(FunctionSubmissionRunner runner) {
    private static final Duration CPU_PER_TEST = Duration.ofMillis(300);
    private static final Duration WALL_PER_PROCESS = Duration.ofSeconds(4);
    private static final int PROCESSES_MAX = 3;

    /// The outcome of each test. It's empty if the test ended the process, or if too many before it did.
    public List<Optional<RunLog.Outcome>> run(Problem problem, Program program, List<TestCase> tests)
            throws IOException, InterruptedException {
        List<String> inputs = tests.stream().map(TestCase::input).toList();
        var outcomes = new ArrayList<Optional<RunLog.Outcome>>();
        for (int process = 0; process < PROCESSES_MAX && outcomes.size() < inputs.size(); process++) {
            try (HarnessSession session =
                    runner.openSession(program, problem.limits().withWall(WALL_PER_PROCESS), CPU_PER_TEST)) {
                session.ask(inputs.subList(outcomes.size(), inputs.size()))
                        .forEach(outcome -> outcomes.add(Optional.of(outcome)));
            }
            if (outcomes.size() < inputs.size()) {
                outcomes.add(Optional.empty());
            }
        }
        outcomes.addAll(Collections.nCopies(inputs.size() - outcomes.size(), Optional.empty()));
        return outcomes;
    }
}
