package onsite.runner.run;

import java.time.Duration;

/// Resource limits for one run of a standard-input program.
///
/// @param wall stops code that sleeps or hangs
/// @param memoryBytes on top of the language's runtime
/// @param outputBytes for standard output, and separately for standard error
/// @param processes on top of the runtime's threads
public record RunLimits(Duration cpu, Duration wall, long memoryBytes, long outputBytes, int processes) {}
