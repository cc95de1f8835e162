package onsite.systems.ratelimiter;

import io.lettuce.core.RedisException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.sync.RedisCommands;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import onsite.systems.blocks.database.Redis;
import onsite.systems.blocks.ratelimit.Decision;
import onsite.systems.blocks.ratelimit.Limiter;
import onsite.systems.blocks.resilience.Backoff;
import onsite.systems.blocks.resilience.Unavailable;

/// Counts in Redis. Nobody holds a lock: a server reads, decides, and then writes only if nothing
/// has changed since ("compare and set"). If something has, it starts over after a short, random
/// pause.
final class RedisCounts implements SharedCounts {
    private static final int ATTEMPTS_MAX = 100;
    private static final String WRITE_UNLESS_CHANGED = """
            if (redis.call('GET', KEYS[1]) or '') ~= ARGV[1] then return 0 end
            redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3])
            return 1
            """;

    private final Backoff backoff = new Backoff(Duration.ofMillis(1), Duration.ofMillis(50), new Random());
    private final Redis server;
    private final RedisCommands<String, String> redis;
    private final String space;
    private final Clock clock;
    private volatile Duration delay = Duration.ZERO;

    /// @param timeout if Redis takes longer to reply, it counts as unreachable
    RedisCounts(String address, String space, Duration timeout, Clock clock) {
        this.space = space;
        this.clock = clock;
        server = new Redis(address);
        var connection = server.client().connect();
        connection.setTimeout(timeout);
        redis = connection.sync();
    }

    @Override
    public Decision decide(String key, Limiter limiter) throws Unreachable {
        LockSupport.parkNanos(delay.toNanos());
        String place = space + " " + key;
        try {
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                String before = Optional.ofNullable(redis.get(place)).orElse("");
                var state = before.isEmpty() ? List.<Long>of() : DatabaseCounts.read(before);
                Decision decision = limiter.decide(state, clock.millis());
                if (!decision.allowed() || write(place, before, decision, limiter)) {
                    return decision;
                }
                LockSupport.parkNanos(backoff.pause(attempt).toNanos());
            }
        } catch (RedisException e) {
            throw new Unreachable(e);
        }
        throw new Unavailable("This client has too many requests at once. Try again in a moment.");
    }

    private boolean write(String place, String before, Decision decision, Limiter limiter) {
        Long written = redis.eval(
                WRITE_UNLESS_CHANGED,
                ScriptOutputType.INTEGER,
                new String[] {place},
                before,
                DatabaseCounts.write(decision.state()),
                String.valueOf(limiter.limit().periodMillis()));
        return written == 1;
    }

    @Override
    public void slowDown(int millis) {
        delay = Duration.ofMillis(millis);
    }

    @Override
    public void close() {
        server.close();
    }
}
