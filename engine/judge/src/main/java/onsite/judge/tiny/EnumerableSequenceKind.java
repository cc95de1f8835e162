package onsite.judge.tiny;

import java.util.ArrayList;
import java.util.stream.IntStream;

/// A family of sequences that is small enough to enumerate. The narrower the family, the longer the sequences that can
/// be tried exhaustively.
enum EnumerableSequenceKind {
    /// Any sequence of two values.
    TWO,
    /// Any sequence of three values, around 0 if they may be negative.
    THREE,
    /// About as many values as elements, starting at 1.
    POSITIVE,
    /// More values than elements, and larger scalar arguments.
    WIDE,
    /// The smallest and largest values, which solutions use as sentinels.
    EXTREMES,
    /// Consecutive ascending values, so that only the structure varies.
    RAMP,
    /// Sorted, with duplicates and without gaps.
    RISING,
    /// Sorted, with duplicates and gaps.
    GAPS,
    /// Consecutive values in any order.
    PERMUTATION;

    /// How many values a sequence of this length draws from.
    int values(int length) {
        return switch (this) {
            case TWO -> 2;
            case THREE -> 3;
            case EXTREMES -> 4;
            case POSITIVE -> Math.max(4, length);
            case WIDE -> length + 5;
            case RAMP, RISING, PERMUTATION -> Math.max(1, length);
            case GAPS -> 2 * length + 1;
        };
    }

    /// The index of each element's value.
    int[] sequence(int length, int values, GeneratorChoiceSource choices) {
        var unused = new ArrayList<>(IntStream.range(0, length).boxed().toList());
        int[] sequence = new int[length];
        for (int i = 0; i < length; i++) {
            sequence[i] = switch (this) {
                case TWO, THREE, POSITIVE, WIDE, EXTREMES -> choices.below(values);
                case RAMP -> i;
                case RISING -> i == 0 ? 0 : sequence[i - 1] + choices.below(2);
                case GAPS -> i == 0 ? 0 : sequence[i - 1] + choices.below(3);
                case PERMUTATION -> unused.remove(/* index */ choices.below(unused.size()));
            };
            sequence[i] %= values;
        }
        return sequence;
    }
}
