package onsite.bench.blocks;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import onsite.systems.blocks.ratelimit.Limit;
import onsite.systems.blocks.ratelimit.Limiter;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/// One request each millisecond, and a limit of 100 in 100 ms: every request is allowed, and a
/// sliding window is always full. Bucket4j looks up its client in a map, as we do.
@State(Scope.Benchmark)
public class RateLimiterBenchmark {
    private static final String CLIENT = "client";
    private static final Limit LIMIT = new Limit(100, 100);

    private final Limiter tokenBucket = Limiter.of("token-bucket", LIMIT);
    private final Limiter leakyBucket = Limiter.of("leaky-bucket", LIMIT);
    private final Limiter fixedWindow = Limiter.of("fixed-window", LIMIT);
    private final Limiter slidingWindow = Limiter.of("sliding-window", LIMIT);
    private final Map<String, List<Long>> states = new ConcurrentHashMap<>();
    private final Map<String, Bucket> buckets = new ConcurrentHashMap<>(Map.of(CLIENT, bucket()));
    private long now = 1_800_000_000_000L;

    private Bucket bucket() {
        return Bucket.builder()
                .addLimit(bandwidth -> bandwidth
                        .capacity(LIMIT.requests())
                        .refillGreedy(LIMIT.requests(), Duration.ofMillis(LIMIT.periodMillis())))
                .withCustomTimePrecision(new TimeMeter() {
                    @Override
                    public long currentTimeNanos() {
                        return now * 1_000_000;
                    }

                    @Override
                    public boolean isWallClockBased() {
                        return true;
                    }
                })
                .build();
    }

    @Benchmark
    public Object decideWithATokenBucket() {
        return decide(tokenBucket);
    }

    @Benchmark
    public Object decideWithBucket4j() {
        now++;
        return Objects.requireNonNull(buckets.get(CLIENT)).tryConsumeAndReturnRemaining(1);
    }

    @Benchmark
    public Object decideWithALeakyBucket() {
        return decide(leakyBucket);
    }

    @Benchmark
    public Object decideWithAFixedWindow() {
        return decide(fixedWindow);
    }

    @Benchmark
    public Object decideWithASlidingWindow() {
        return decide(slidingWindow);
    }

    private Object decide(Limiter limiter) {
        now++;
        return states.compute(CLIENT, (_, state) -> {
            var decision = limiter.decide(state == null ? List.of() : state, now);
            if (!decision.allowed()) {
                throw new IllegalStateException("only allowed requests count");
            }
            return decision.state();
        });
    }
}
