package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.judge.tests.TestCase;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;

/// Tells state leaks from flakiness by rerunning the tests up to a failing one in fresh processes. Leaked state fails
/// at the same test every time, and randomness doesn't.
///
/// @param cpuPerTest the CPU time at which a run is killed
record FlakinessCheck(
        FunctionSubmissionRunner runner, Program program, Language language, Limits limits, Duration cpuPerTest) {
    private static final int RUNS = 3;
    private static final String UNSTEADY =
            "it does not fail every time: the result may depend on threads or random numbers";

    /// Explains a test that failed after others but passes alone.
    String whyNotAlone(List<TestCase> cases, VerdictBuilder conclusion) throws IOException, InterruptedException {
        TestCase failed = conclusion.failed().getFirst();
        List<TestCase> upToFailed = cases.subList(0, cases.indexOf(failed) + 1);
        for (int run = 0; run < RUNS; run++) {
            if (upToFailed.size() == 1 || !onlyLastFails(upToFailed, conclusion)) {
                return UNSTEADY + orUninitialized();
            }
        }
        String what = language == Language.PYTHON
                ? "something static or global, or a default argument such as memo={},"
                : "something static or global";
        return "alone, this test passes: " + what + " remembers earlier calls" + orUninitialized();
    }

    private String orUninitialized() {
        return language == Language.CPP ? ", or a variable isn't initialized" : "";
    }

    /// Runs tests in a fresh process.
    RunLog run(List<TestCase> tests) throws IOException, InterruptedException {
        List<String> inputs = tests.stream().map(TestCase::input).toList();
        return runner.run(program, limits, cpuPerTest, inputs, (test, outcome) -> true);
    }

    private boolean onlyLastFails(List<TestCase> tests, VerdictBuilder conclusion)
            throws IOException, InterruptedException {
        List<RunLog.Outcome> outcomes = run(tests).outcomes();
        int last = tests.size() - 1;
        for (int i = 0; i < last; i++) {
            if (i >= outcomes.size() || conclusion.isFailure(tests.get(i), outcomes.get(i))) {
                return false;
            }
        }
        return outcomes.size() == last || conclusion.isFailure(tests.getLast(), outcomes.getLast());
    }
}
