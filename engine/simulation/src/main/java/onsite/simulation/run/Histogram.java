package onsite.simulation.run;

import java.util.List;

/// Counts times in buckets that are at most 0.4% wide, from a nanosecond to weeks.
///
/// A bucket is the exponent and the first bits of a `double`, so that finding it is a single shift.
final class Histogram {
    private static final int BITS = 8;
    private static final int SHIFT = 52 - BITS;
    private static final int LOWEST = bits(0x1p-30);
    private static final int BUCKETS = bits(0x1p24) - LOWEST;

    /// The bucket of the first count.
    private final int offset;

    private final int[] counts;
    private long total;
    private double sum;
    private double least = Double.POSITIVE_INFINITY;
    private double most;

    Histogram() {
        this(0, new int[BUCKETS]);
    }

    private Histogram(int offset, int[] counts) {
        this.offset = offset;
        this.counts = counts;
    }

    private static int bits(double seconds) {
        return (int) (Double.doubleToRawLongBits(seconds) >>> SHIFT);
    }

    private static int bucket(double seconds) {
        return Math.clamp(bits(seconds) - LOWEST, 0, BUCKETS - 1);
    }

    /// The smallest time in a bucket.
    private static double start(int bucket) {
        return Double.longBitsToDouble((long) (bucket + LOWEST) << SHIFT);
    }

    void add(double seconds) {
        counts[bucket(seconds)]++;
        total++;
        sum += seconds;
        if (seconds < least) {
            least = seconds;
        }
        if (seconds > most) {
            most = seconds;
        }
    }

    long total() {
        return total;
    }

    double sum() {
        return sum;
    }

    /// A read-only copy that only takes the memory it needs.
    Histogram compact() {
        return merged(List.of(this));
    }

    /// The result is read-only: it has no buckets beyond those that the parts use.
    static Histogram merged(List<Histogram> parts) {
        List<Histogram> used = parts.stream().filter(part -> part.total > 0).toList();
        int from = used.stream().mapToInt(part -> bucket(part.least)).min().orElse(0);
        int to = used.stream().mapToInt(part -> bucket(part.most) + 1).max().orElse(0);
        var all = new Histogram(from, new int[to - from]);
        for (Histogram part : used) {
            int last = bucket(part.most);
            for (int bucket = bucket(part.least); bucket <= last; bucket++) {
                all.counts[bucket - from] += part.counts[bucket - part.offset];
            }
            all.total += part.total;
            all.sum += part.sum;
            all.least = Math.min(all.least, part.least);
            all.most = Math.max(all.most, part.most);
        }
        return all;
    }

    /// @param share such as 0.99
    /// @return seconds; 0 if nothing was counted
    double quantile(double share) {
        double rank = share * total;
        double below = 0;
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0 && below + counts[i] >= rank) {
                double start = start(offset + i);
                double width = start(offset + i + 1) - start;
                return Math.clamp(start + width * (rank - below) / counts[i], least, most);
            }
            below += counts[i];
        }
        return most;
    }

    /// The number of samples at or below this value.
    double atMost(double seconds) {
        if (seconds >= most) {
            return total;
        }
        int last = bucket(seconds) - offset;
        double below = 0;
        for (int i = 0; i < Math.min(last, counts.length); i++) {
            below += counts[i];
        }
        if (last < 0 || last >= counts.length) {
            return below;
        }
        double start = start(offset + last);
        double width = start(offset + last + 1) - start;
        return below + counts[last] * Math.clamp((seconds - start) / width, 0, 1);
    }
}
