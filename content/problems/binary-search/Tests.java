import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 500_000;
    private static final int LEAST = Integer.MIN_VALUE;
    private static final int GREATEST = Integer.MAX_VALUE;

    @Override
    public void define(Suite suite) {
        suite.edge("one element, the target is smaller", ints(7), 3);
        suite.edge("one element, the target is larger", ints(7), 9);
        suite.edge("two elements, the first", ints(2, 5), 2);
        suite.edge("two elements, the second", ints(2, 5), 5);
        suite.edge("two elements, the target is between them", ints(2, 5), 3);
        suite.edge("three elements, the first", ints(2, 5, 9), 2);
        suite.edge("three elements, the last", ints(2, 5, 9), 9);
        suite.edge("the first of many", ints(1, 3, 5, 7, 9, 11, 13), 1);
        suite.edge("the last of many", ints(1, 3, 5, 7, 9, 11, 13), 13);
        suite.edge("the middle one", ints(1, 3, 5, 7, 9, 11, 13), 7);
        suite.edge("next to the middle", ints(1, 3, 5, 7, 9, 11, 13), 9);
        suite.edge("smaller than all", ints(1, 3, 5, 7, 9, 11), -4);
        suite.edge("larger than all", ints(1, 3, 5, 7, 9, 11), 20);
        suite.edge("missing, between the last two", ints(1, 3, 5, 7, 9, 11), 10);
        suite.edge("the target is 0", ints(-3, 0, 2), 0);
        suite.edge("the target is -1", ints(-5, -3, -1, 4), -1);
        suite.edge("negative values only", ints(-9, -7, -4, -2), -7);
        suite.edge("the smallest value", ints(LEAST, -1, 0, GREATEST), LEAST);
        suite.edge("the largest value", ints(LEAST, -1, 0, GREATEST), GREATEST);
        suite.edge(
                "differences don't fit into 32 bits",
                ints(-2_000_000_000, -1_500_000_000, 1_000_000_000, 1_500_000_000, 2_000_000_000),
                -1_500_000_000);
        suite.edge("the target is next to a huge number", ints(2_000_000_000), 2_000_000_001);
        suite.random("short arrays", 60, r -> any(r, r.between(1, 9), 10));
        suite.random("longer arrays", 30, r -> any(r, r.between(15, 60), 80));
        suite.random("large values", 20, r -> any(r, r.between(5, 40), GREATEST));
        suite.random("huge values close together", 30, Tests::crowded);
        suite.random("one value far from all others", 30, Tests::outlier);
        suite.scale("far from both ends", doubling(15_625, 6), (r, n) -> at(r, n, 2 * n / 3));
        suite.extreme("one of the last of very many", at(Rand.seeded(1), 70_000, 69_997));
        suite.scale("small values", doubling(625, 5), (r, n) -> any(r, n, 9_999));
        suite.edge("the target is 9,999", ints(-9_999, 0, 9_999), 9_999);
    }

    private static Input any(Rand r, int n, int bound) {
        int[] nums = r.sortedDistinctInts(n, -bound, bound);
        return input(nums, r.chance(0.7) ? r.pick(nums) : r.between(-bound, bound));
    }

    private static Input at(Rand r, int n, int index) {
        int[] nums = r.sortedDistinctInts(n, LEAST, GREATEST);
        return input(nums, nums[index]);
    }

    private static Input crowded(Rand r) {
        int low = r.pick(LEAST, 1_000_000_000, GREATEST - 99);
        return input(
                r.sortedDistinctInts(r.between(10, 70), low, low + 99), low + r.between(0, 99));
    }

    private static Input outlier(Rand r) {
        int[] nums = r.sortedDistinctInts(r.between(70, 200), -150, 150);
        if (r.chance(0.5)) {
            nums[0] = LEAST;
        } else {
            nums[nums.length - 1] = GREATEST;
        }
        return input(nums, r.pick(nums));
    }

    static void valid(int[] nums, int target) {
        require(
                nums.length >= 1 && nums.length <= LENGTH_MAX,
                "nums has 1 to 500,000 numbers, not " + nums.length);
        for (int i = 1; i < nums.length; i++) {
            require(
                    nums[i - 1] < nums[i],
                    "nums is in ascending order without duplicates, but "
                            + nums[i]
                            + " follows "
                            + nums[i - 1]);
        }
    }

    static void known(int[] nums, int target) {
        require(
                nums.length <= 10_000,
                "Linear time is too slow for many searches in 500,000 numbers."
                        + " Can you do it in O(log n)?");
        require(
                allBetween(nums, -9_999, 9_999) && allBetween(ints(target), -9_999, 9_999),
                "What if the values can be any 32-bit integer?");
    }
}
