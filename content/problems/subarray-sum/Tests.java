import static onsite.tests.Values.*;

import java.util.HashMap;
import java.util.Map;
import onsite.tests.*;

/// Random numbers are small and of both signs, so that equal totals are common.
public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 200_000;
    private static final int NUMBER_MAX = 10_000;

    /// This many zeros have fewer than 2^31 subarrays.
    private static final int ZEROS_MAX = 60_000;

    private static final int K_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one number, equal to k", ints(7), 7);
        suite.edge("one number, different from k", ints(7), 6);
        suite.edge("one number, the opposite of k", ints(7), -7);
        suite.edge("a single zero, k is 0", ints(0), 0);
        suite.edge("no run is empty", ints(1, 2), 0);
        suite.edge("all zeros", ints(0, 0, 0, 0, 0), 0);
        suite.edge("all zeros, k is not", ints(0, 0, 0), 1);
        suite.edge("the whole list", ints(1, 2, 3), 6);
        suite.edge("only the first number", ints(5, 1, 1), 5);
        suite.edge("only the last number", ints(1, 1, 5), 5);
        suite.edge("runs that overlap", ints(1, 1, 1, 1), 2);
        suite.edge("zeros at both sides of a run", ints(0, 0, 3, 0), 3);
        suite.edge("the sum goes past k and comes back", ints(4, 3, -3, 1), 4);
        suite.edge("a run of negative numbers", ints(-2, -3, 4, -5), -5);
        suite.edge("k is negative, all numbers are positive", ints(1, 2, 3), -3);
        suite.edge("the total returns three times", ints(2, -2, 3, -3, 1), 0);
        suite.edge("the same total before and after", ints(1, -1, 1, -1, 1), 1);
        suite.edge("a partner lies behind, not before", ints(3, -5, 2), 5);
        suite.edge("the smallest numbers", ints(-NUMBER_MAX, -NUMBER_MAX), -2 * NUMBER_MAX);
        suite.edge("the largest k", ints(NUMBER_MAX, NUMBER_MAX), K_MAX);
        suite.edge("the smallest k", ints(-NUMBER_MAX, 1), -K_MAX);
        suite.random("small numbers", 60, r -> bookings(r, r.between(1, 15), 3));
        suite.random("longer lists", 20, r -> bookings(r, r.between(30, 60), 10));
        suite.random("the largest numbers of both signs", 30, Tests::swings);
        suite.scale(
                "large numbers",
                including(20_000, sizesUpTo(100_000)),
                (r, n) -> input(r.ints(n, -1_000, 1_000), r.between(0, 9)));
        suite.scale(
                "all zeros",
                including(20_000, sizesUpTo(ZEROS_MAX)),
                (r, n) -> input(r.ints(n, 0, 0), 0));
        suite.extreme("only zeros before the last of 200,000 numbers", filled(COUNT_MAX, 0, 1), 1);
        suite.extreme("every total has a partner", filled(100_000, 1, 1), 1);
        suite.extreme("the largest k is reached", filled(100_002, NUMBER_MAX, -1), K_MAX);
        suite.extreme("a sum of ten million", filled(20_000, 1_000, -1), 10_000_000);
        suite.extreme("only zeros before the last of 20,000 numbers", filled(20_000, 0, 1), 1);
        suite.extreme("20,000 ones, and each is a match", filled(20_000, 1, 1), 1);
    }

    /// k is the sum of a run, two times out of three.
    private static Input bookings(Rand r, int n, int bound) {
        int[] nums = r.ints(n, -bound, bound);
        int k = r.between(-2 * bound, 2 * bound);
        if (r.chance(0.67)) {
            int from = r.between(0, n - 1);
            int to = r.between(from, n - 1);
            k = 0;
            for (int i = from; i <= to; i++) {
                k += nums[i];
            }
        }
        return input(nums, k);
    }

    private static int[] filled(int n, int value, int last) {
        int[] nums = new int[n];
        for (int i = 0; i < n; i++) {
            nums[i] = i < n - 1 ? value : last;
        }
        return nums;
    }

    private static Input swings(Rand r) {
        int[] nums = new int[r.between(20, 80)];
        for (int i = 0; i < nums.length; i++) {
            nums[i] = r.pick(-NUMBER_MAX, -NUMBER_MAX, 0, NUMBER_MAX);
        }
        return input(nums, r.between(-8, 2) * NUMBER_MAX);
    }

    static void valid(int[] nums, int k) {
        require(
                nums.length >= 1 && nums.length <= COUNT_MAX,
                "nums has 1 to 200,000 numbers, not " + nums.length);
        requireAll(nums, -NUMBER_MAX, NUMBER_MAX, "nums");
        require(
                k >= -K_MAX && k <= K_MAX,
                "k lies between -1,000,000,000 and 1,000,000,000, not " + k);
        require(count(nums, k) <= Integer.MAX_VALUE, "the answer fits into 32 bits");
    }

    static void known(int[] nums, int k) {
        require(nums.length <= 20_000, "What if there are 200,000 numbers?");
        require(
                allBetween(nums, -1_000, 1_000) && Math.abs(k) <= 10_000_000,
                "What if the values go up to 10,000, and k up to a billion?");
    }

    private static long count(int[] nums, int k) {
        Map<Integer, Integer> before = new HashMap<>(Map.of(0, 1));
        long count = 0;
        int total = 0;
        for (int number : nums) {
            total += number;
            count += before.getOrDefault(total - k, 0);
            before.merge(total, 1, Integer::sum);
        }
        return count;
    }
}
