package onsite.workshop.run;

import java.io.IOException;
import java.util.Map;
import onsite.workshop.sandbox.Exit;
import onsite.workshop.sandbox.MachineTrouble;

/// What happened in one run of a standard-input program.
///
/// @param ending `COMPLETE` or `DIED` when it ended by itself, with status 0 or another
/// @param errors what it wrote to standard error
/// @param feedback reports by file name, shortened; empty unless they were asked for
/// @param memoryBytesMax 0 where it can't be measured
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

    /// Whether it ended by itself, however.
    public boolean endedByItself() {
        return ending == RunLog.Ending.COMPLETE || ending == RunLog.Ending.DIED;
    }
}
