package onsite.systems.ratelimiter;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.time.Clock;
import java.time.Duration;
import onsite.systems.blocks.database.Redis;
import onsite.systems.blocks.ratelimit.Limit;
import onsite.systems.blocks.ratelimit.SlidingWindow;
import onsite.systems.run.BackingService;
import onsite.systems.run.DisposableBackingService;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(180)
class RedisCountsTest {
    private final Clock clock = Clock.systemUTC();

    @Test
    void aSlowRedisLetsExtraRequestsThroughUnlessServersWaitForIt() throws Exception {
        Assumptions.assumeTrue(DisposableBackingService.installed(), "install Redis");
        var one = new SlidingWindow(Limit.parse("1/24h"));
        try (var engine = new DisposableBackingService(BackingService.REDIS)) {
            engine.start();
            try (var redis = new Redis(engine.address());
                    var patient = counts(engine, Duration.ofMinutes(10));
                    var hasty = counts(engine, Duration.ofMillis(50))) {
                var commands = redis.client().connect().sync();
                assertThat(gate(patient).decide("ann", one).allowed()).isTrue();

                commands.clientPause(1_500); // longer than the default timeout
                assertThat(gate(patient).decide("ann", one).allowed()).isFalse();

                commands.dispatch(
                        CommandType.CLIENT,
                        new StatusOutput<>(StringCodec.UTF8),
                        new CommandArgs<>(StringCodec.UTF8)
                                .add("PAUSE")
                                .add(600_000)
                                .add("WRITE"));
                assertThat(gate(hasty).decide("bob", one).allowed()).isTrue();
                assertThat(gate(hasty).decide("bob", one).allowed())
                        .as("a second server")
                        .isTrue();
            }
        }
    }

    private RedisCounts counts(DisposableBackingService engine, Duration timeout) {
        return new RedisCounts(engine.address(), "test", timeout, clock);
    }

    private RateLimitDecider gate(SharedCounts shared) {
        return new RateLimitDecider(shared, new LocalCounts(clock), clock);
    }
}
