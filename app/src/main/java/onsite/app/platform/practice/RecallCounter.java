package onsite.app.platform.practice;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Counts recalls, bucketed by the days since the previous review. Same-day reviews are learning steps, and don't
/// count.
final class RecallCounter {
    /// Each bucket's lower bound, in days; a day and a half rounds to two.
    private static final int[] DAYS = {1, 2, 4, 8, 15, 31, 61};

    private static final double A_DAY_MIN = 0.5;

    /// Chances are summed as integers, so that subtracting one leaves no rounding error behind.
    private static final double CHANCE_SCALE = 1e12;

    private final int[] reviews = new int[DAYS.length];
    private final int[] recalled = new int[DAYS.length];
    private final long[] foreseen = new long[DAYS.length];

    void add(Duration since, boolean remembered, double chance) {
        double days = since.toMinutes() / (24 * 60.0);
        if (days < A_DAY_MIN) {
            return;
        }
        int bucket = DAYS.length - 1;
        while (bucket > 0 && Math.round(days) < DAYS[bucket]) {
            bucket--;
        }
        reviews[bucket]++;
        recalled[bucket] += remembered ? 1 : 0;
        foreseen[bucket] += Math.round(chance * CHANCE_SCALE);
    }

    /// @param sign 1 to add the other's counts, -1 to subtract them
    void add(RecallCounter other, int sign) {
        for (int bucket = 0; bucket < DAYS.length; bucket++) {
            reviews[bucket] += sign * other.reviews[bucket];
            recalled[bucket] += sign * other.recalled[bucket];
            foreseen[bucket] += sign * other.foreseen[bucket];
        }
    }

    /// Shortest interval first. Omits empty buckets.
    List<RecallByInterval> byInterval() {
        List<RecallByInterval> sums = new ArrayList<>();
        for (int bucket = 0; bucket < DAYS.length; bucket++) {
            if (reviews[bucket] > 0) {
                int most = bucket + 1 < DAYS.length ? DAYS[bucket + 1] - 1 : Integer.MAX_VALUE;
                sums.add(new RecallByInterval(
                        DAYS[bucket], most, reviews[bucket], recalled[bucket], foreseen[bucket] / CHANCE_SCALE));
            }
        }
        return sums;
    }
}
