import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int HOUSES_MAX = 100_000;
    private static final int VALUE_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single house without money", ints(0));
        suite.edge("two houses, the first is worth more", ints(4, 3));
        suite.edge("two houses, the second is worth more", ints(3, 4));
        suite.edge("three houses, the first is worth the most", ints(9, 5, 6));
        suite.edge("three houses, the middle is worth the most", ints(5, 9, 6));
        suite.edge("three houses, the last is worth the most", ints(5, 6, 9));
        suite.edge("the line would use both ends", ints(8, 1, 1, 8));
        suite.edge("only the first house matters", ints(9, 0, 0, 0));
        suite.edge("only the last house matters", ints(0, 0, 0, 9));
        suite.edge("neither end is used", ints(1, 8, 1, 8, 1));
        suite.edge("two free houses in between", ints(1, 9, 1, 1, 9, 1));
        suite.edge("equal values, even number of houses", ints(3, 3, 3, 3));
        suite.edge("equal values, odd number of houses", ints(3, 3, 3, 3, 3));
        suite.edge("no money anywhere", ints(0, 0, 0));
        suite.edge("ascending", ints(1, 2, 3, 4, 5, 6));
        suite.edge("descending", ints(6, 5, 4, 3, 2, 1));
        suite.random("small values", 60, r -> input(r.ints(r.between(1, 10), 0, 6)));
        suite.random("any values", 30, r -> input(r.ints(r.between(5, 16), 0, VALUE_MAX)));
        suite.random(
                "almost equal values", 40, r -> input(r.ints(r.between(7, 15), 995, VALUE_MAX)));
        suite.scale(
                "many houses",
                including(100, doubling(HOUSES_MAX / 16, 5)),
                (r, n) -> input(r.ints(n, 0, VALUE_MAX)));
        suite.extreme("a hundred houses without money", new int[100]);
        suite.extreme(
                "1,001 houses with the most money",
                Rand.seeded(1).ints(1_001, VALUE_MAX, VALUE_MAX));
        suite.extreme(
                "1,001 houses with almost the most money",
                Rand.seeded(2).ints(1_001, 998, VALUE_MAX));
        suite.extreme("the last of 202 houses decides about all others", decidedLate(202));
        suite.extreme(
                "99 houses with almost the most money", Rand.seeded(2).ints(99, 998, VALUE_MAX));
        suite.extreme("the last of 100 houses decides about all others", decidedLate(100));
    }

    /// The houses at even indices are slightly better, until the last house outweighs that.
    private static int[] decidedLate(int n) {
        return IntStream.range(0, n).map(i -> i == n - 1 ? 700 : 501 - i % 2).toArray();
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= HOUSES_MAX,
                "nums has 1 to 100,000 numbers, not " + nums.length);
        requireAll(nums, 0, VALUE_MAX, "nums");
    }

    static void known(int[] nums) {
        require(nums.length <= 100, "What if there are 100,000 houses?");
    }
}
