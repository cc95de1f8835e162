package onsite.systems.ratelimiter;

import onsite.systems.blocks.ratelimit.Decision;
import onsite.systems.blocks.ratelimit.Limiter;

/// Rate limit state that all servers share.
interface SharedCounts extends AutoCloseable {
    /// The shared store is unreachable.
    final class Unreachable extends Exception {
        Unreachable(Throwable cause) {
            super(cause);
        }
    }

    /// Atomically reads a client's state, decides, and records an allowed request. If another server could read in
    /// between, both would give away the last permit.
    Decision decide(String key, Limiter limiter) throws Unreachable;

    /// Injects this much latency into each decision.
    void slowDown(int millis);

    @Override
    void close();
}
