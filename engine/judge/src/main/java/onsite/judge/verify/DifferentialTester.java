package onsite.judge.verify;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import onsite.exercise.Problem;
import onsite.judge.check.AnswerChecker;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestCaseCache;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;

/// Differential testing on thousands of random inputs that aren't part of any verdict. Looks for a difference between
/// the reference and a program that should be equivalent: the brute force, or a mutant that was declared equivalent. An
/// input that shows one belongs among the tests.
final class DifferentialTester {
    private static final int COUNT = 3_000;

    /// A slow brute force runs only as many inputs as fit into this CPU time.
    private static final Duration BUDGET = Duration.ofSeconds(1);

    private final Problem problem;
    private final List<TestCase> cases;
    private final FunctionSubmissionRunner runner;
    private final AnswerChecker checker;

    DifferentialTester(Problem problem, TestCaseCache tests, FunctionSubmissionRunner runner, AnswerChecker checker)
            throws IOException, InterruptedException, BrokenPackageException {
        this.problem = problem;
        this.cases = tests.spare(problem, COUNT);
        this.runner = runner;
        this.checker = checker;
    }

    /// The first input on which a program throws, or answers differently from the reference.
    Optional<String> difference(Program program) throws IOException, InterruptedException, BrokenPackageException {
        if (cases.isEmpty()) {
            return Optional.empty();
        }
        var micros = new AtomicLong();
        RunLog log = runner.run(
                program,
                problem.limits(),
                BUDGET,
                cases.stream().map(TestCase::input).toList(),
                (_, outcome) -> micros.addAndGet(outcome.cpuMicros()) < BUDGET.toNanos() / 1_000);
        for (int i = 0; i < log.outcomes().size(); i++) {
            TestCase test = cases.get(i);
            if (!(log.outcomes().get(i) instanceof RunLog.Answered answered)
                    || checker.mismatch(problem, test.input(), test.expected(), answered.json())
                            .isPresent()) {
                return Optional.of(test.input());
            }
        }
        return Optional.empty();
    }
}
