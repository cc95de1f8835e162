import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one card", ints(0), 1);
        suite.edge("runs of one card", ints(5, 5, 9), 1);
        suite.edge("a card is left over", ints(1, 2, 3), 2);
        suite.edge("equal cards are no run", ints(4, 4), 2);
        suite.edge("the same run twice", ints(2, 1, 2, 1), 2);
        suite.edge("too few copies", ints(1, 1, 1, 2), 2);
        suite.edge("too many copies", ints(1, 2, 2, 2), 2);
        suite.edge("the first card is inside a run", ints(2, 3, 1, 4), 2);
        suite.edge("the smallest and largest numbers", ints(1_000_000_000, 0, 999_999_999, 1), 2);
        suite.edge("a gap of 65,536 in a run", ints(1, 2, 65_539), 3);
        suite.edge(
                "two runs of the largest numbers",
                IntStream.rangeClosed(999_999_995, 1_000_000_000).toArray(),
                3);
        suite.extreme(
                "65,536 equal cards and one run",
                IntStream.range(0, 65_538).map(i -> Math.max(0, i - 65_535)).toArray(),
                2);
        suite.extreme(
                "the same run 50,000 times",
                IntStream.range(0, 100_000).map(i -> i % 2).toArray(),
                2);
        suite.random("runs", 40, r -> runs(r, r.between(1, 5), r.between(1, 4), 6, false));
        suite.random(
                "one card is changed", 50, r -> runs(r, r.between(1, 5), r.between(2, 4), 6, true));
        suite.random("two cards change, the sum stays", 60, Tests::sameSum);
        suite.scale(
                "short runs",
                including(10_000, sizesUpTo(100_000)),
                (r, n) -> runs(r, n / 2, 2, 900_000, false));
        suite.scale(
                "two long runs",
                including(10_000, sizesUpTo(100_000)),
                (r, n) -> runs(r, 2, n / 2, n / 4, false));
        suite.extreme(
                "the same run 5,000 times",
                IntStream.range(0, 10_000).map(i -> i % 2).toArray(),
                2);
        suite.extreme(
                "8,192 equal cards and one run",
                IntStream.range(0, 8_194).map(i -> Math.max(0, i - 8_191)).toArray(),
                2);
    }

    private static Input runs(Rand r, int count, int size, int firstMax, boolean changed) {
        int[] hand =
                Arrays.stream(r.ints(count, 0, firstMax))
                        .flatMap(first -> IntStream.range(first, first + size))
                        .toArray();
        r.shuffle(hand);
        if (changed) {
            hand[0] = r.between(0, firstMax + size);
        }
        return input(hand, size);
    }

    /// Often the remainders modulo the size of a run stay, too.
    private static Input sameSum(Rand r) {
        int size = r.between(2, 5);
        int[] hand =
                Arrays.stream(r.ints(r.between(2, 4), 5, 10))
                        .flatMap(first -> IntStream.range(first, first + size))
                        .toArray();
        r.shuffle(hand);
        int step = r.pick(1, size);
        hand[0] += step;
        hand[1] -= step;
        return input(hand, size);
    }

    static void valid(int[] hand, int groupSize) {
        require(hand.length >= 1 && hand.length <= 100_000, "hand has 1 to 100,000 cards");
        requireAll(hand, 0, 1_000_000_000, "hand");
        require(
                groupSize >= 1 && groupSize <= hand.length,
                "groupSize is between 1 and the number of cards");
    }

    static void known(int[] hand, int groupSize) {
        require(hand.length <= 10_000, "What if there are 100,000 cards?");
    }
}
