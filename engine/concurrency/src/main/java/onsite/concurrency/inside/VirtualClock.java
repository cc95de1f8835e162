package onsite.concurrency.inside;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;

/// A clock that reads the run's virtual time.
final class VirtualClock extends Clock {
    private final ZoneId zone;

    VirtualClock(ZoneId zone) {
        this.zone = zone;
    }

    @Override
    public ZoneId getZone() {
        return zone;
    }

    @Override
    public Clock withZone(ZoneId other) {
        return new VirtualClock(other);
    }

    @Override
    public Instant instant() {
        return StaticStandIns.now();
    }
}
