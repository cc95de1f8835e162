package onsite.kattis;

import java.time.Duration;
import java.util.Optional;

/// The resource limits of a package.
///
/// @param time CPU time per test; empty if it's derived from the slowest accepted submission
/// @param timeFactor multiplies that slowest time
/// @param tleFactor the factor by which a too-slow submission must exceed a stated limit
/// @param timeResolution a derived limit is rounded up to a multiple of this
/// @param codeBytes the maximum size of a submission
record KattisLimits(
        Optional<Duration> time,
        double timeFactor,
        double tleFactor,
        Duration timeResolution,
        long memoryBytes,
        long outputBytes,
        long codeBytes,
        Duration validationTime,
        long validationMemoryBytes,
        long validationOutputBytes) {

    /// The "typical system defaults" from the format's specification.
    static KattisLimits defaults(boolean legacy) {
        return new KattisLimits(
                Optional.empty(),
                legacy ? 5 : 2,
                1.5,
                Duration.ofSeconds(1),
                2048L << 20,
                8L << 20,
                128L << 10,
                Duration.ofSeconds(60),
                2048L << 20,
                8L << 20);
    }
}
