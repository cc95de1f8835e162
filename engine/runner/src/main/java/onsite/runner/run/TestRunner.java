package onsite.runner.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import onsite.exercise.Limits;
import onsite.runner.language.Program;

/// Runs a function-style submission on test inputs, in a fresh process.
public interface TestRunner {
    /// Runs a program on all inputs. Stops when a test uses more than `cpuPerTest`, or when the tests after one
    /// that threw use that much in total. Retries if the process was killed from outside.
    ///
    /// @param listener receives each outcome, and decides whether to continue
    /// @throws IOException if no process could be started
    RunLog run(
            Program program,
            Limits limits,
            Duration cpuPerTest,
            List<String> inputs,
            FunctionSubmissionRunner.Listener listener)
            throws IOException, InterruptedException;
}
