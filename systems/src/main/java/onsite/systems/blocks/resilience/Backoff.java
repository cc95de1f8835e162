package onsite.systems.blocks.resilience;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// How long to wait before a retry. The maximum pause doubles each time (**exponential backoff**), so that a busy
/// server gets more and more time. The actual pause is random, from zero to that maximum (**full jitter**). Otherwise,
/// all clients that failed together would retry together.
///
/// See Marc Brooker, "Exponential Backoff and Jitter" (2015).
///
/// @param first the maximum pause before the first retry
/// @param max the cap on all pauses
public record Backoff(Duration first, Duration max, RandomGenerator random) {
    private static final int DOUBLINGS_MAX = 20;

    /// @param retry 0 for the first one
    public Duration pause(int retry) {
        long longest = first.toNanos() << Math.min(retry, DOUBLINGS_MAX);
        return Duration.ofNanos(random.nextLong(Math.min(longest, max.toNanos()) + 1));
    }
}
