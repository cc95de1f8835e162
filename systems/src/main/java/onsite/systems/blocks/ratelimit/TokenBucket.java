package onsite.systems.blocks.ratelimit;

import java.util.List;

/// Each request takes a token from a bucket that refills at a steady rate. A client that was quiet
/// may send a burst, up to a full bucket, and then as fast as the tokens come back.
///
/// It costs two numbers per client. The catch: a burst plus the refill can add up to almost twice
/// the limit within one period. AWS and Stripe limit their APIs this way.
public record TokenBucket(Limit limit) implements Limiter {
    @Override
    public Decision decide(List<Long> state, long now) {
        // We store the deficit from a full bucket, not its content. And we count in parts of a token: with as many
        // parts as the period has milliseconds, each millisecond refills exactly `requests` parts. No fractions, so no
        // rounding errors that add up.
        long token = limit.periodMillis();
        long full = limit.requests() * token;
        long missing = 0;
        long at = now;
        if (!state.isEmpty()) {
            at = Math.max(now, state.get(1));
            long elapsed = Math.min(at - state.get(1), limit.periodMillis());
            missing = Math.max(0, state.get(0) - elapsed * limit.requests());
        }
        long afterwards = missing + token;
        return afterwards <= full
                ? Decision.allow((full - afterwards) / token, List.of(afterwards, at))
                : Decision.reject(at - now + Math.ceilDiv(afterwards - full, limit.requests()));
    }
}
