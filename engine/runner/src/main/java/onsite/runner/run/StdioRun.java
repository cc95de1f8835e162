package onsite.runner.run;

import java.io.IOException;
import java.util.Map;
import onsite.runner.sandbox.ExitStatus;
import onsite.runner.sandbox.HostFailure;

/// The result of one run of a standard-input program.
///
/// @param ending `COMPLETE` if it exited by itself with status 0, `DIED` with another status
/// @param errors its standard error
/// @param feedback truncated reports by file name; empty unless they were requested
/// @param memoryBytesMax 0 if it can't be measured
public record StdioRun(
        RunLog.Ending ending,
        ExitStatus exit,
        CapturedOutput output,
        CapturedOutput errors,
        Map<String, String> feedback,
        long cpuMicros,
        long memoryBytesMax) {
    public StdioRun {
        feedback = Map.copyOf(feedback);
    }

    /// @throws IOException if the program never ran
    public StdioRun requireStarted() throws IOException {
        HostFailure.requireStarted(exit, errors.beginning(2_000));
        return this;
    }

    /// Whether it exited by itself, with any status.
    public boolean endedByItself() {
        return ending == RunLog.Ending.COMPLETE || ending == RunLog.Ending.DIED;
    }
}
