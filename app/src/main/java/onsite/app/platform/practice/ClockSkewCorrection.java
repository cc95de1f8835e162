package onsite.app.platform.practice;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import onsite.app.platform.registry.PracticeEntry;

/// Detects practice that was timestamped by a clock running ahead, and moves it into the past. The journal is left
/// unchanged, because the current clock may be the wrong one.
///
/// @param limit the latest plausible time
record ClockSkewCorrection(Instant limit) {
    static final ClockSkewCorrection NONE = new ClockSkewCorrection(Instant.MAX);

    private static final Duration TOLERANCE = Duration.ofHours(2);

    /// Changes once an hour, so results can be cached.
    static ClockSkewCorrection at(Instant now) {
        return new ClockSkewCorrection(now.truncatedTo(ChronoUnit.HOURS).plus(TOLERANCE));
    }

    /// @param at the corrected time
    record Dated(PracticeEntry done, Instant at) {
        boolean wasAhead() {
            return at.isBefore(done.at());
        }
    }

    /// A future-dated entry counts as directly following the entry stored before it. If there is none, it counts as
    /// a day before the next entry, or else as yesterday.
    ///
    /// @param stored one exercise's entries, in journal order
    /// @return oldest first
    List<Dated> order(List<PracticeEntry> stored) {
        Instant at = stored.stream()
                .map(PracticeEntry::at)
                .filter(each -> !each.isAfter(limit))
                .findFirst()
                .orElse(limit.minus(TOLERANCE))
                .minus(Duration.ofDays(1));
        List<Dated> all = new ArrayList<>();
        for (PracticeEntry done : stored) {
            at = done.at().isAfter(limit) ? at : done.at();
            all.add(new Dated(done, at));
        }
        all.sort(Comparator.comparing(Dated::at));
        return all;
    }
}
