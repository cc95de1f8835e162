package onsite.tests.variants;

import java.util.Arrays;
import java.util.List;
import onsite.tests.Rand;

/// Variants of a number sequence that reuse its values. They defeat solutions that scan from each element, which are
/// only fast on random sequences because they exit early.
final class Sequences {
    private Sequences() {}

    static List<Variant<long[]>> all() {
        return List.of(
                new Variant<>("values fall in small steps back", Sequences::sawFalling),
                new Variant<>("values rise in small steps back", Sequences::sawRising),
                new Variant<>("only the two largest values", Sequences::largestValues),
                new Variant<>("values rise, then fall", Sequences::hill),
                new Variant<>("values fall", Sequences::falling),
                new Variant<>("equal values, a larger one at the end", Sequences::lateMaximum),
                new Variant<>("values rise", Sequences::rising),
                new Variant<>("values fall, then rise", Sequences::valley),
                new Variant<>("equal values, a smaller one at the end", Sequences::lateMinimum),
                new Variant<>("low and high values alternate", Sequences::alternating),
                new Variant<>("all values are 0", values -> new long[values.length]),
                new Variant<>("zeros after the largest value", Sequences::earlyMaximum),
                new Variant<>("values rise slowly, and jump at the end", Sequences::lateJump));
    }

    /// Sorts ascending, and compresses distinct values to consecutive ones, which parse faster.
    static long[] rising(long[] values) {
        long[] rising = values.clone();
        Arrays.sort(rising);
        long before = rising[0];
        long next = Math.max(before, -values.length / 2);
        for (int i = 0; i < rising.length; i++) {
            next += rising[i] == before ? 0 : 1;
            before = rising[i];
            rising[i] = next;
        }
        return rising;
    }

    static long[] falling(long[] values) {
        return reversed(rising(values));
    }

    private static long[] reversed(long[] values) {
        long[] reversed = new long[values.length];
        Arrays.setAll(reversed, i -> values[values.length - 1 - i]);
        return reversed;
    }

    private static long[] sawFalling(long[] values) {
        return neighborsSwapped(falling(values));
    }

    private static long[] sawRising(long[] values) {
        return neighborsSwapped(rising(values));
    }

    private static long[] neighborsSwapped(long[] values) {
        for (int i = 0; i + 1 < values.length; i += 2) {
            long kept = values[i];
            values[i] = values[i + 1];
            values[i + 1] = kept;
        }
        return values;
    }

    private static long[] hill(long[] values) {
        long[] sorted = rising(values);
        long[] hill = new long[sorted.length];
        for (int i = 0; i < sorted.length; i++) {
            hill[i % 2 == 0 ? i / 2 : sorted.length - 1 - i / 2] = sorted[i];
        }
        return hill;
    }

    private static long[] valley(long[] values) {
        long[] hill = hill(values);
        int peak = (hill.length + 1) / 2;
        long[] valley = new long[hill.length];
        Arrays.setAll(valley, i -> hill[(i + peak) % hill.length]);
        return valley;
    }

    /// The two largest values in random order. Overflows sums, and unbalances partitions that put all keys equal to
    /// the pivot on one side.
    private static long[] largestValues(long[] values) {
        long largest = Arrays.stream(values).max().orElseThrow();
        long second =
                Arrays.stream(values).filter(value -> value < largest).max().orElse(largest);
        var random = Rand.seeded(values.length);
        return Arrays.stream(values)
                .map(value -> random.chance(0.5) ? largest : second)
                .toArray();
    }

    private static long[] lateMaximum(long[] values) {
        long[] sorted = rising(values);
        return equalBut(sorted[sorted.length / 2], sorted[sorted.length - 1], values.length);
    }

    private static long[] lateMinimum(long[] values) {
        long[] sorted = rising(values);
        return equalBut(sorted[sorted.length / 2], sorted[0], values.length);
    }

    private static long[] earlyMaximum(long[] values) {
        return reversed(equalBut(0, Arrays.stream(values).max().orElseThrow(), values.length));
    }

    /// Defeats interpolation search.
    private static long[] lateJump(long[] values) {
        long[] rising = rising(values);
        int last = rising.length - 1;
        rising[last] = Math.max(rising[last], Arrays.stream(values).max().orElseThrow());
        return rising;
    }

    private static long[] equalBut(long value, long last, int length) {
        long[] equal = new long[length];
        Arrays.fill(equal, value);
        equal[length - 1] = last;
        return equal;
    }

    private static long[] alternating(long[] values) {
        long[] sorted = rising(values);
        long[] turns = new long[sorted.length];
        Arrays.setAll(turns, i -> i % 2 == 0 ? sorted[i / 2] : sorted[sorted.length - 1 - i / 2]);
        return turns;
    }
}
