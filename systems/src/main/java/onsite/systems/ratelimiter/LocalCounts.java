package onsite.systems.ratelimiter;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import onsite.systems.blocks.ratelimit.Decision;
import onsite.systems.blocks.ratelimit.Limiter;

/// Rate limit state in this server's memory. A decision takes well under a microsecond, and no network. But three
/// servers that each allow 100 requests allow 300.
final class LocalCounts {
    private static final int CLIENTS_MAX = 100_000;

    private final Map<String, Decision> last = new ConcurrentHashMap<>();
    private final Clock clock;

    LocalCounts(Clock clock) {
        this.clock = clock;
    }

    Decision decide(String key, Limiter limiter) {
        if (last.size() >= CLIENTS_MAX) {
            last.clear(); // an emergency: better to allow a few too many than to run out of memory
        }
        var decided = new Decision[1];
        last.compute(key, (_, before) -> {
            var state = before == null ? List.<Long>of() : before.state();
            decided[0] = limiter.decide(state, clock.millis());
            return decided[0].allowed() ? decided[0] : before;
        });
        return decided[0];
    }
}
