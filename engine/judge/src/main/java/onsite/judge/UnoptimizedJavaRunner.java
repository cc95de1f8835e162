package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.judge.tests.TestCase;
import onsite.runner.java.JavaProgram;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import onsite.runner.run.TestRunner;

/// Runs Java without the optimizing JIT compiler, which uses more CPU time than most submissions. The result counts
/// only if a normal run would reach the same verdict; otherwise the caller reruns the tests.
record UnoptimizedJavaRunner(CpuLimitCalibrator cpuLimits) {
    /// Divides the lowest CPU limit, to give half of the threshold in [QuadraticTimeCheck].
    private static final int LIMIT_PART = 20;

    /// If the reference solution takes longer than this, Java needs its optimizer.
    private static final long LIGHT_MICROS_MAX = 20_000;

    /// The CPU time per test, including the harness and the runtime. Slow code wastes this much before it's rerun.
    private static final Duration PATIENCE = Duration.ofMillis(400);

    /// The parameters of a normal run.
    record Run(
            Problem problem,
            Submission submission,
            Program program,
            Limits limits,
            Duration killedAt,
            List<TestCase> cases) {}

    /// @return empty if the quick run doesn't apply, or its result doesn't count
    Optional<RunLog> withoutOptimizer(TestRunner runner, Run run, FunctionSubmissionRunner.Listener listener)
            throws IOException, InterruptedException {
        if (!(run.program() instanceof JavaProgram java) || referenceMicros(run) > LIGHT_MICROS_MAX) {
            return Optional.empty();
        }
        long microsMax = run.problem().limits().cpuMin().toNanos() / 1_000 / LIMIT_PART;
        boolean[] hasEnough = {false};
        RunLog log = runner.run(
                java.withoutOptimizer(),
                run.limits(),
                shorter(PATIENCE, run.killedAt()),
                run.cases().stream().map(TestCase::input).toList(),
                (test, outcome) -> {
                    if (needsOptimizer(outcome, microsMax)) {
                        return false;
                    }
                    hasEnough[0] = !listener.goesOn(test, outcome);
                    return !hasEnough[0];
                });
        boolean isSlow = log.ending() == RunLog.Ending.CPU
                || (log.ending() == RunLog.Ending.FAILED && !hasEnough[0])
                || log.outcomes().stream().anyMatch(each -> needsOptimizer(each, microsMax));
        return isSlow ? Optional.empty() : Optional.of(log);
    }

    /// A stack overflow counts too, because optimized code uses smaller frames.
    private static boolean needsOptimizer(RunLog.Outcome outcome, long microsMax) {
        return outcome.cpuMicros() > microsMax
                || (outcome instanceof RunLog.Threw threw && threw.type().endsWith("StackOverflowError"));
    }

    /// The reference solution's time; 0 if it hasn't been measured yet.
    private long referenceMicros(Run run) throws IOException {
        return cpuLimits
                .measuredMicros(run.problem(), run.submission().language())
                .orElse(0);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
