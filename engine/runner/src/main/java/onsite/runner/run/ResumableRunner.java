package onsite.runner.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.harness.RequestFrame;
import onsite.runner.language.Program;
import org.jspecify.annotations.Nullable;

/// Keeps the process of its latest run waiting, so that one more batch of tests needn't start another. Closing it kills
/// that process. Make one for each submission. Not thread-safe.
///
/// The program may remember the earlier tests, so confirm any failure of the later ones in a fresh process.
public final class ResumableRunner implements TestRunner, AutoCloseable {
    private final FunctionSubmissionRunner runner;
    private @Nullable Paused paused;

    private record Paused(TestProcess process, Signature signature, RunLog log) {}

    public ResumableRunner(FunctionSubmissionRunner runner) {
        this.runner = runner;
    }

    @Override
    public RunLog run(
            Program program,
            Limits limits,
            Duration cpuPerTest,
            List<String> inputs,
            FunctionSubmissionRunner.Listener listener)
            throws IOException, InterruptedException {
        TestProcess.Batch batch = runner.batch(RequestFrame.TEST, program.signature(), inputs, listener);
        return FunctionSubmissionRunner.retried(() -> {
            close();
            TestProcess process = runner.start(program, limits, cpuPerTest, inputs);
            try {
                RunLog log = process.run(batch, inputs.isEmpty());
                paused = process.isPaused() ? new Paused(process, program.signature(), log) : null;
                return log;
            } finally {
                if (paused == null) {
                    process.close();
                }
            }
        });
    }

    /// Runs more tests in the process that wrote a log, and then ends it.
    ///
    /// @return empty if that process isn't waiting anymore
    @SuppressWarnings("ReferenceEquality") // two runs may have equal logs
    public Optional<RunLog> resume(
            RunLog after, Duration cpuPerTest, List<String> inputs, FunctionSubmissionRunner.Listener listener)
            throws IOException, InterruptedException {
        try {
            if (paused == null || paused.log() != after || !paused.process().isPaused()) {
                return Optional.empty();
            }
            TestProcess.Batch batch = runner.batch(RequestFrame.TEST, paused.signature(), inputs, listener);
            paused.process().renewLimits(cpuPerTest);
            return Optional.of(paused.process().run(batch, true));
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        if (paused != null) {
            paused.process().close();
            paused = null;
        }
    }
}
