import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 200_000;
    private static final int LEAST = Integer.MIN_VALUE;
    private static final int GREATEST = Integer.MAX_VALUE;
    private static final int KNOWN_MAX = 5_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one value", ints(5));
        suite.edge("one negative value", ints(-5));
        suite.edge("two values, not rotated", ints(3, 8));
        suite.edge("two values, rotated", ints(8, 3));
        suite.edge("three values, not rotated", ints(1, 3, 5));
        suite.edge("three values, rotated by one", ints(5, 1, 3));
        suite.edge("three values, rotated by two", ints(3, 5, 1));
        suite.edge("four values, rotated by one", ints(7, 1, 3, 5));
        suite.edge("four values, rotated by two", ints(5, 7, 1, 3));
        suite.edge("four values, rotated by three", ints(3, 5, 7, 1));
        suite.edge("many values, not rotated", ints(1, 2, 4, 7, 9, 12, 15));
        suite.edge("the minimum is second", ints(9, 1, 3, 5, 7));
        suite.edge("the minimum is last", ints(3, 5, 7, 9, 1));
        suite.edge("the minimum is in the middle", ints(6, 7, 8, 1, 2, 3, 4));
        suite.edge("all values are negative", ints(-3, -1, -9, -7, -5));
        suite.edge("the minimum is zero", ints(4, 6, 0, 1));
        suite.edge("the smallest and largest numbers", ints(0, GREATEST, LEAST, -1));
        suite.edge(
                "differences don't fit into 32 bits",
                ints(1_500_000_000, 2_000_000_000, -2_000_000_000, -1_500_000_000));
        suite.edge("the minimum is zero and in the middle", ints(5, 6, 0, 1, 2));
        suite.edge("only the largest numbers", ints(GREATEST, GREATEST - 1));
        suite.edge("only 5,000", ints(KNOWN_MAX));
        suite.edge("5,000 and -5,000", ints(0, KNOWN_MAX, -KNOWN_MAX));
        suite.random("short", 50, r -> rotated(r, r.between(1, 8), 20));
        suite.random("longer", 25, r -> rotated(r, r.between(10, 60), 100));
        suite.random("large numbers", 10, r -> rotated(r, r.between(2, 30), GREATEST));
        suite.random("two clusters far apart", 30, Tests::clusters);
        suite.scale(
                "rotated by three fifths",
                doubling(12_500, 5),
                (r, n) -> rotated(r.sortedDistinctInts(n, LEAST, GREATEST), 3 * n / 5));
        suite.scale(
                "rotated by a third",
                including(5_000, sizesUpTo(2 * KNOWN_MAX)),
                (r, n) -> rotated(r.sortedDistinctInts(n, -KNOWN_MAX, KNOWN_MAX), n / 3));
        suite.extreme("10,000 values, the minimum is last", consecutive(10_000, 9_999));
        suite.extreme("thousands of values, the minimum is second", consecutive(4_097, 1));
        suite.extreme("thousands of values, not rotated", consecutive(2_049, 0));
        suite.extreme("5,000 values, the minimum is last", consecutive(5_000, 4_999));
    }

    private static Input rotated(Rand r, int n, int bound) {
        return rotated(r.sortedDistinctInts(n, -bound, bound), r.between(0, n - 1));
    }

    private static Input rotated(int[] sorted, int positions) {
        int[] nums = new int[sorted.length];
        for (int i = 0; i < nums.length; i++) {
            nums[(i + positions) % nums.length] = sorted[i];
        }
        return input(nums);
    }

    private static Input clusters(Rand r) {
        int[] sorted = new int[r.between(10, 60)];
        int low = r.between(1, sorted.length - 1);
        Arrays.setAll(sorted, i -> i < low ? i - KNOWN_MAX : KNOWN_MAX + 1 - sorted.length + i);
        return rotated(sorted, r.between(0, sorted.length - 1));
    }

    private static Input consecutive(int n, int positions) {
        return rotated(IntStream.rangeClosed(KNOWN_MAX + 1 - n, KNOWN_MAX).toArray(), positions);
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= LENGTH_MAX,
                "nums has 1 to 200,000 numbers, not " + nums.length);
        int drops = 0;
        for (int i = 0; i < nums.length; i++) {
            int next = nums[(i + 1) % nums.length];
            require(nums.length == 1 || nums[i] != next, "all values are distinct");
            if (nums[i] >= next) {
                drops++;
            }
        }
        require(drops == 1, "nums is a sorted array that was rotated");
    }

    static void known(int[] nums) {
        require(
                nums.length <= 5_000,
                "Linear time is too slow for many searches in 200,000 values."
                        + " Can you do it in O(log n)?");
        require(
                allBetween(nums, -KNOWN_MAX, KNOWN_MAX),
                "What if the values can be any 32-bit integer?");
    }
}
