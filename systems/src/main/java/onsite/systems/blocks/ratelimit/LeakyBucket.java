package onsite.systems.blocks.ratelimit;

import java.util.List;

/// Requests pour into a bucket and drip out evenly. If the bucket is full, a request is rejected.
///
/// That's a token bucket upside down: water instead of missing tokens. Both accept the same
/// requests. The difference is that this one also makes them wait for their turn, so whatever is
/// behind it never sees a burst. The price is latency: the last request in a full bucket waits for
/// almost a whole period. nginx limits requests this way.
public record LeakyBucket(Limit limit) implements Limiter {
    @Override
    public Decision decide(List<Long> state, long now) {
        Decision decision = new TokenBucket(limit).decide(state, now);
        if (!decision.allowed()) {
            return decision;
        }
        long waterAhead = decision.state().get(0) - limit.periodMillis();
        return new Decision(true, decision.remaining(), 0, waterAhead / limit.requests(), decision.state());
    }
}
