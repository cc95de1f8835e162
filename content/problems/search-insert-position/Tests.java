import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 500_000;
    private static final int KNOWN_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("before the only value", ints(1), 0);
        suite.edge("equal to the only value", ints(1), 1);
        suite.edge("after the only value", ints(1), 2);
        suite.edge("between two values", ints(-1, 1), 0);
        suite.edge("the first value", ints(-KNOWN_MAX, 0, KNOWN_MAX), -KNOWN_MAX);
        suite.edge("the last value", ints(-KNOWN_MAX, 0, KNOWN_MAX), KNOWN_MAX);
        suite.edge("before all values", ints(-9, -5, -2, -1), -KNOWN_MAX);
        suite.edge("after all values", ints(-9, -5, -2, -1), KNOWN_MAX);
        suite.edge("the largest integer", ints(Integer.MIN_VALUE, -5, 3), Integer.MAX_VALUE);
        suite.edge("the smallest integer", ints(-3, 5, Integer.MAX_VALUE), Integer.MIN_VALUE);
        suite.random("short arrays", 50, r -> any(r, r.between(1, 9), 7));
        suite.random("longer arrays", 40, r -> any(r, r.between(15, 150), 100));
        suite.scale("small values", doubling(625, 5), (r, n) -> any(r, n, KNOWN_MAX));
        suite.extreme("a gap near the end", gap(KNOWN_MAX, KNOWN_MAX - 3));
        suite.scale("a gap far from both ends", doubling(15_625, 6), (r, n) -> gap(n, 2 * n / 3));
    }

    private static Input gap(int n, int index) {
        return input(IntStream.range(0, n).map(i -> 2 * i - n).toArray(), 2 * index - n - 1);
    }

    private static Input any(Rand r, int n, int bound) {
        return input(r.sortedDistinctInts(n, -bound, bound), r.between(-bound, bound));
    }

    static void valid(int[] nums, int target) {
        require(nums.length >= 1 && nums.length <= LENGTH_MAX, "nums has 1 to 500,000 numbers");
        for (int i = 1; i < nums.length; i++) {
            require(nums[i - 1] < nums[i], "nums has distinct values in ascending order");
        }
    }

    static void known(int[] nums, int target) {
        require(
                nums.length <= KNOWN_MAX,
                "Linear time is too slow for many searches in 500,000 numbers."
                        + " Can you do it in O(log n)?");
        require(
                allBetween(nums, -KNOWN_MAX, KNOWN_MAX) && Math.abs((long) target) <= KNOWN_MAX,
                "What if the values can be any 32-bit integer?");
    }
}
