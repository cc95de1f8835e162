package onsite.app.platform.submissions;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/// Detects when this process stalled, because the machine was overloaded or suspended. A sandboxed program stalled as
/// well, and may have timed out through no fault of its own. Thread-safe.
public final class ProcessPauseDetector {
    /// How often to call [#count], from a thread that waits for nothing else.
    public static final Duration TICK = Duration.ofMillis(500);

    private static final Duration GAP_MAX = Duration.ofSeconds(3);

    private final Clock clock;
    private Instant last;
    private int count;

    public ProcessPauseDetector(Clock clock) {
        this.clock = clock;
        this.last = clock.instant();
    }

    /// The number of stalls so far, including one that has only just ended.
    public synchronized int count() {
        Instant now = clock.instant();
        if (now.isAfter(last.plus(GAP_MAX))) {
            count++;
        }
        last = now;
        return count;
    }
}
