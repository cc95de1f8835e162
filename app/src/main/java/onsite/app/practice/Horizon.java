package onsite.app.practice;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import onsite.app.store.Done;

/// Tells which practice was recorded by a clock that ran ahead, and moves it into the past. The
/// journal stays as it is, because the wrong clock may be today's.
///
/// @param limit the latest believable time
record Horizon(Instant limit) {
    static final Horizon NONE = new Horizon(Instant.MAX);

    private static final Duration TOLERANCE = Duration.ofHours(2);

    /// Changes once an hour, so results can be cached.
    static Horizon at(Instant now) {
        return new Horizon(now.truncatedTo(ChronoUnit.HOURS).plus(TOLERANCE));
    }

    /// @param at when it counts as having happened
    record Dated(Done done, Instant at) {
        boolean wasAhead() {
            return at.isBefore(done.at());
        }
    }

    /// Practice from the future counts as if it directly followed the practice stored before it. If
    /// there is none, it counts a day before the next practice, or else yesterday.
    ///
    /// @param stored the practice of one exercise, in the journal's order
    /// @return oldest first
    List<Dated> order(List<Done> stored) {
        Instant at = stored.stream()
                .map(Done::at)
                .filter(each -> !each.isAfter(limit))
                .findFirst()
                .orElse(limit.minus(TOLERANCE))
                .minus(Duration.ofDays(1));
        List<Dated> all = new ArrayList<>();
        for (Done done : stored) {
            at = done.at().isAfter(limit) ? at : done.at();
            all.add(new Dated(done, at));
        }
        all.sort(Comparator.comparing(Dated::at));
        return all;
    }
}
