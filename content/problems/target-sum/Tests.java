import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

/// Scale tests have 30 numbers and vary their sum: n is the numbers times their sum.
public final class Tests implements TestSuite {
    private static final int NUMBERS_MAX = 30;
    private static final int SUM_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single number, plus", ints(5), 5);
        suite.edge("a single number, minus", ints(5), -5);
        suite.edge("a single number, half of it", ints(4), 2);
        suite.edge("a single number and the target 0", ints(5), 0);
        suite.edge("a single zero", ints(0), 0);
        suite.edge("a single zero, but the target is 1", ints(0), 1);
        suite.edge("zeros only", ints(0, 0, 0, 0), 0);
        suite.edge("zeros double the ways", ints(0, 3, 0, 3), 0);
        suite.edge("all plus", ints(1, 2, 3), 6);
        suite.edge("all minus", ints(1, 2, 3), -6);
        suite.edge("the target is one too large", ints(1, 2, 3), 7);
        suite.edge("the target is two too large", ints(1, 2, 3), 8);
        suite.edge("the target is one too small", ints(1, 2, 3), -7);
        suite.edge("the target is far too small", ints(1, 2, 3), -20);
        suite.edge("the parity is wrong", ints(1, 2, 3), 1);
        suite.edge("equal numbers", ints(1, 1, 1, 1, 1), 1);
        suite.edge("a number that could be used twice", ints(2, 6), 8);
        suite.edge("the first numbers alone reach the target", ints(3, 2, 2), 3);
        suite.edge("the largest number", ints(SUM_MAX), -SUM_MAX);
        suite.random("small numbers", 60, r -> signed(r, r.ints(r.between(1, 10), 0, 4)));
        suite.random("larger numbers", 30, r -> signed(r, r.ints(r.between(3, 12), 0, 20)));
        suite.random("any target", 20, Tests::anyTarget);
        suite.random("large numbers", 30, r -> signed(r, r.ints(r.between(4, 8), 100, 125)));
        suite.scale("thirty numbers", doubling(NUMBERS_MAX * 60, 5), Tests::thirty);
        suite.extreme("the most ways", new int[NUMBERS_MAX], 0);
        suite.extreme("thirty ones", filled(NUMBERS_MAX, 1, 1), 0);
        suite.extreme("29 zeros and the largest number", filled(NUMBERS_MAX, 0, SUM_MAX), -SUM_MAX);
        suite.extreme(
                "thirty numbers with the largest sum, all plus",
                filled(NUMBERS_MAX, 33, 43),
                SUM_MAX);
        suite.extreme(
                "thirty numbers with the largest sum, all minus",
                filled(NUMBERS_MAX, 33, 43),
                -SUM_MAX);
        suite.extreme("an odd number of ways above 2^24", filled(NUMBERS_MAX, 1, 3), 2);
        suite.edge("the smallest target, and a zero at the end", ints(SUM_MAX, 0), -SUM_MAX);
        suite.scale(
                "twenty numbers",
                doubling(2_500, 4),
                (r, n) -> signed(r, r.ints(20, n / 500, n / 400)));
        suite.extreme("twenty zeros", new int[20], 0);
        suite.extreme("19 zeros and the largest number", filled(20, 0, SUM_MAX), -SUM_MAX);
        suite.extreme("twenty numbers with the largest sum, all plus", filled(20, 50, 50), SUM_MAX);
    }

    /// The target is the result for some signs, so there's at least one way.
    private static Input signed(Rand r, int[] nums) {
        int target = 0;
        for (int num : nums) {
            target += r.chance(0.5) ? num : -num;
        }
        return input(nums, target);
    }

    private static Input anyTarget(Rand r) {
        return input(r.ints(r.between(2, 8), 0, 9), r.between(-30, 30));
    }

    private static Input thirty(Rand r, int n) {
        int[] nums = new int[NUMBERS_MAX];
        Arrays.fill(nums, 1);
        for (int rest = n / NUMBERS_MAX - NUMBERS_MAX; rest > 0; rest--) {
            nums[r.between(0, NUMBERS_MAX - 1)]++;
        }
        return signed(r, nums);
    }

    /// Only the last of the numbers can differ.
    private static int[] filled(int n, int value, int last) {
        int[] nums = new int[n];
        Arrays.fill(nums, value);
        nums[n - 1] = last;
        return nums;
    }

    static void valid(int[] nums, int target) {
        require(
                nums.length >= 1 && nums.length <= NUMBERS_MAX,
                "nums has 1 to 30 numbers, not " + nums.length);
        requireAll(nums, 0, SUM_MAX, "nums");
        int sum = Arrays.stream(nums).sum();
        require(sum <= SUM_MAX, "the sum of nums is at most 1,000, not " + sum);
        require(
                Math.abs((long) target) <= SUM_MAX,
                "target is between -1,000 and 1,000, not " + target);
    }

    static void known(int[] nums, int target) {
        require(nums.length <= 20, "What if there are 30 numbers?");
    }
}
