package onsite.systems.blocks.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Time is a number here, so nothing waits.
class LimiterTest {
    static final List<String> ALGORITHMS = Limiter.ALGORITHMS;

    @ParameterizedTest
    @ValueSource(strings = {"100/10s", "7/1s", "1/3s", "1000/7ms", "999999/24h"})
    void tokenBucketDecidesLikeBucket4j(String text) {
        var limit = Limit.parse(text);
        var clock = new AtomicLong(1_800_000_000_000L);
        var theirs = Bucket.builder()
                .addLimit(bandwidth -> bandwidth
                        .capacity(limit.requests())
                        .refillGreedy(limit.requests(), Duration.ofMillis(limit.periodMillis())))
                .withCustomTimePrecision(new TimeMeter() {
                    @Override
                    public long currentTimeNanos() {
                        return clock.get() * 1_000_000;
                    }

                    @Override
                    public boolean isWallClockBased() {
                        return true;
                    }
                })
                .build();
        var ours = new Client(new TokenBucket(limit));
        var random = new SplittableRandom(1);
        long pauseMax = Math.max(2, 3 * limit.periodMillis() / limit.requests());
        for (int i = 0; i < 20_000; i++) {
            boolean quiet = random.nextInt(1_000) == 0;
            clock.addAndGet(random.nextLong(quiet ? 2 * limit.periodMillis() : pauseMax));
            var expected = theirs.tryConsumeAndReturnRemaining(1);
            var decision = ours.request(clock.get());
            assertThat(decision.allowed()).as("request %d", i).isEqualTo(expected.isConsumed());
            assertThat(decision.remaining()).isEqualTo(expected.getRemainingTokens());
            assertThat(decision.retryAfterMillis())
                    .isEqualTo(Math.ceilDiv(expected.getNanosToWaitForRefill(), 1_000_000L));
        }
    }

    @Test
    void noPeriodHasMoreRequestsThanASlidingWindowAllows() {
        var client = new Client(new SlidingWindow(new Limit(20, 1_000)));
        var random = new SplittableRandom(2);
        var recent = new ArrayDeque<Long>();
        long now = 0;
        for (int i = 0; i < 20_000; i++) {
            now += random.nextInt(60);
            while (!recent.isEmpty() && recent.getFirst() <= now - 1_000) {
                recent.removeFirst();
            }
            assertThat(client.request(now).allowed()).isEqualTo(recent.size() < 20);
            if (recent.size() < 20) {
                recent.add(now);
            }
        }
    }

    @ParameterizedTest
    @FieldSource("ALGORITHMS")
    void aRejectedClientGetsInExactlyWhenWePromised(String algorithm) {
        var client = new Client(Limiter.of(algorithm, new Limit(7, 1_000)));
        var random = new SplittableRandom(3);
        long now = 5_000;
        for (int i = 0; i < 10_000; i++) {
            now += random.nextInt(100);
            var decision = client.request(now);
            if (!decision.allowed()) {
                assertThat(client.request(now + decision.retryAfterMillis() - 1).allowed())
                        .isFalse();
                now += decision.retryAfterMillis();
                assertThat(client.request(now).allowed()).isTrue();
            }
        }
    }

    @ParameterizedTest
    @FieldSource("ALGORITHMS")
    void aClockThatRunsBehindLetsNobodyElseIn(String algorithm) {
        var client = new Client(Limiter.of(algorithm, new Limit(3, 1_000)));
        for (long now : List.of(10_500L, 9_400L, 10_500L)) {
            assertThat(client.request(now).allowed()).isTrue();
        }
        assertThat(client.request(9_400).allowed()).isFalse();
        assertThat(client.request(10_500).allowed()).isFalse();
    }

    @Test
    void twoBurstsAroundMidnightShowTheDifference() {
        long[] times = LongStream.range(0, 20).map(i -> i < 10 ? 9_900 : 10_100).toArray();
        assertThat(through("fixed-window", times)).hasSize(20);
        assertThat(through("sliding-window", times)).hasSize(10);
        assertThat(through("token-bucket", times)).hasSize(10).containsOnly(9_900L);
        assertThat(through("leaky-bucket", times)).hasSize(10).startsWith(9_900L, 10_900L, 11_900L);
    }

    private static List<Long> through(String algorithm, long... times) {
        var client = new Client(Limiter.of(algorithm, Limit.parse("10/10s")));
        var through = new ArrayList<Long>();
        for (long now : times) {
            var decision = client.request(now);
            if (decision.allowed()) {
                through.add(now + decision.waitMillis());
            }
        }
        return through;
    }

    /// Keeps the state between requests.
    private static final class Client {
        private final Limiter limiter;
        private List<Long> state = List.of();

        Client(Limiter limiter) {
            this.limiter = limiter;
        }

        Decision request(long now) {
            Decision decision = limiter.decide(state, now);
            if (decision.allowed()) {
                state = decision.state();
            }
            return decision;
        }
    }
}
