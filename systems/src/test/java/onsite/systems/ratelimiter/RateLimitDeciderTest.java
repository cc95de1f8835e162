package onsite.systems.ratelimiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.stream.IntStream;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.ratelimit.Limit;
import onsite.systems.blocks.ratelimit.Limiter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RateLimitDeciderTest {
    @Test
    void withoutADatabaseEachServerStillLimits(@TempDir Path folder) {
        var clock = Clock.systemUTC();
        var counts = new DatabaseCounts(Database.sqlite(folder.resolve("data.db")), clock);
        counts.close();
        var gate = new RateLimitDecider(counts, new LocalCounts(clock), clock);
        var limiter = Limiter.of("sliding-window", Limit.parse("3/1h"));
        long allowed = IntStream.range(0, 5)
                .filter(_ -> gate.decide("ann", limiter).allowed())
                .count();
        assertThat(allowed).isEqualTo(3);
    }
}
