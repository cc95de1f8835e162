package onsite.systems.ratelimiter;

import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import onsite.systems.blocks.ratelimit.Decision;
import onsite.systems.blocks.ratelimit.Limiter;
import onsite.systems.blocks.resilience.OutageLogger;

/// Allows or rejects each request. All servers share their counts, because a client's requests reach every one of them.
///
/// The shared counts cost a round trip per request, except for the clients that send the most: once we know that a
/// client has to wait 5 seconds, we cache the rejection for 5 seconds. So the attack that the limiter is there for
/// costs it next to nothing.
final class RateLimitDecider {
    private static final int BLOCKED_MAX = 100_000;

    private final SharedCounts shared;
    private final LocalCounts own;
    private final Clock clock;
    private final Map<String, Long> blockedUntil = new ConcurrentHashMap<>();
    private final OutageLogger outage = new OutageLogger("Sharing counts");
    private volatile boolean alone;

    RateLimitDecider(SharedCounts shared, LocalCounts own, Clock clock) {
        this.shared = shared;
        this.own = own;
        this.clock = clock;
    }

    Decision decide(String key, Limiter limiter) {
        long now = clock.millis();
        long blocked = blockedUntil.getOrDefault(key, 0L) - now;
        if (blocked > 0) {
            return Decision.reject(blocked);
        }
        Decision decision = count(key, limiter);
        if (!decision.allowed()) {
            if (blockedUntil.size() >= BLOCKED_MAX) {
                blockedUntil.clear(); // they will ask once more, and be back
            }
            blockedUntil.put(key, now + decision.retryAfterMillis());
        }
        return decision;
    }

    private Decision count(String key, Limiter limiter) {
        if (!alone) {
            try {
                Decision decision = shared.decide(key, limiter);
                outage.succeeded();
                return decision;
            } catch (SharedCounts.Unreachable e) {
                // Failing closed would turn our failure into an outage, and failing open would invite one. So each
                // server enforces the limit locally for a while.
                outage.failed(e);
            }
        }
        return own.decide(key, limiter);
    }

    /// Stops sharing counts, as if the database were gone.
    void countAlone(boolean on) {
        alone = on;
        blockedUntil.clear();
    }
}
