import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 200_000;
    private static final int MIN = Integer.MIN_VALUE;
    private static final int MAX = Integer.MAX_VALUE;

    @Override
    public void define(Suite suite) {
        suite.edge("one value", ints(0));
        suite.edge("only the smallest integer", ints(MIN));
        suite.edge("two values, rising", ints(1, 2));
        suite.edge("two values, falling", ints(2, 1));
        suite.edge("the two smallest integers", ints(MIN, MIN + 1));
        suite.edge("the two largest integers", ints(MAX - 1, MAX));
        suite.edge("a rise that overflows", ints(MIN, MAX));
        suite.edge("a drop that overflows", ints(MAX, MIN));
        suite.edge("the steepest peak", ints(MIN, MAX, MIN));
        suite.edge("a valley", ints(3, 2, 1, 2, 3));
        suite.edge("negative and rising", ints(-9, -7, -4, -2));
        suite.edge("negative and falling", ints(-2, -4, -7, -9));
        suite.edge("the value of a peak also appears on a slope", ints(3, 4, 1, 2, 3, 1));
        suite.edge("1,000 rising values", mountain(1_000, 999));
        suite.edge("1,000 falling values", mountain(1_000, 0));
        suite.random("few different values", 40, r -> hills(r, r.between(2, 12), 2));
        suite.random("large values", 20, r -> hills(r, r.between(2, 80), MAX));
        suite.random(
                "a single peak",
                40,
                r -> {
                    int n = r.between(3, 90);
                    return mountain(n, r.between(0, n - 1));
                });
        suite.scale("a peak near the end", doubling(125, 4), (r, n) -> mountain(n, n - 3));
        suite.edge("a peak a third of the way in", mountain(1_000, 333));
        suite.scale(
                "a peak far from both ends", doubling(12_500, 5), (r, n) -> mountain(n, 3 * n / 5));
    }

    private static Input mountain(int n, int peak) {
        return input(IntStream.range(0, n).map(i -> 10 - Math.abs(i - peak)).toArray());
    }

    private static Input hills(Rand r, int n, int bound) {
        int[] nums = r.ints(n, -bound, bound);
        for (int i = 1; i < n; i++) {
            while (nums[i] == nums[i - 1]) {
                nums[i] = r.between(-bound, bound);
            }
        }
        return input(nums);
    }

    static void valid(int[] nums) {
        require(nums.length >= 1 && nums.length <= LENGTH_MAX, "nums has 1 to 200,000 values");
        for (int i = 1; i < nums.length; i++) {
            require(nums[i] != nums[i - 1], "adjacent values are never equal");
        }
    }

    static void known(int[] nums) {
        require(
                nums.length <= 1_000,
                "Linear time is too slow for many searches in 200,000 values."
                        + " Can you do it in O(log n)?");
    }

    static void check(int[] nums, int expected, int actual) {
        require(actual >= 0 && actual < nums.length, "nums has no index " + actual);
        require(
                actual == 0 || nums[actual] > nums[actual - 1],
                "index " + actual + " has a greater neighbor on its left");
        require(
                actual == nums.length - 1 || nums[actual] > nums[actual + 1],
                "index " + actual + " has a greater neighbor on its right");
    }
}
