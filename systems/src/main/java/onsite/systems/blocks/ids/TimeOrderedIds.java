package onsite.systems.blocks.ids;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Issues increasing ids, so that sorting by id sorts by age. Two servers never issue the same one, and they need no
/// coordination. The idea comes from Twitter's Snowflake.
///
/// The lowest 4 bits are the server, and the rest is the time in microseconds. The order across servers is only as good
/// as their clocks.
public final class TimeOrderedIds {
    private static final int SERVER_BITS = 4;

    /// JavaScript loses digits past 2^53. Counting from here instead of 1970 keeps us below that
    /// until 2042.
    private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");

    private final Clock clock;
    private final int server;
    private long lastMicros;

    /// @param server from 0 to 15
    public TimeOrderedIds(Clock clock, int server) {
        this.clock = clock;
        this.server = server;
    }

    public synchronized long next() {
        // The clock may jump back, or stand still for two calls. Our ids never do.
        lastMicros = Math.max(lastMicros + 1, START.until(clock.instant(), ChronoUnit.MICROS));
        return lastMicros << SERVER_BITS | server;
    }
}
