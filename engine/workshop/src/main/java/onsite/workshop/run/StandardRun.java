package onsite.workshop.run;

import java.io.IOException;
import java.util.Map;
import onsite.workshop.sandbox.Exit;
import onsite.workshop.sandbox.MachineTrouble;

/// The result of one run of a standard-input program.
///
/// @param ending `COMPLETE` if it exited by itself with status 0, `DIED` with another status
/// @param errors its standard error
/// @param feedback truncated reports by file name; empty unless they were requested
/// @param memoryBytesMax 0 if it can't be measured
public record StandardRun(
        RunLog.Ending ending,
        Exit exit,
        Captured output,
        Captured errors,
        Map<String, String> feedback,
        long cpuMicros,
        long memoryBytesMax) {
    public StandardRun {
        feedback = Map.copyOf(feedback);
    }

    /// @throws IOException if the program never ran
    public StandardRun requireStarted() throws IOException {
        MachineTrouble.requireStarted(exit, errors.beginning(2_000));
        return this;
    }

    /// Whether it exited by itself, with any status.
    public boolean endedByItself() {
        return ending == RunLog.Ending.COMPLETE || ending == RunLog.Ending.DIED;
    }
}
