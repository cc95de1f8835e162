import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 100_000;
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single element", ints(5), 1);
        suite.edge("all elements are equal", ints(7, 7, 7, 7), 1);
        suite.edge("all elements are distinct, k is 1", ints(3, 1, 2), 1);
        suite.edge("all distinct values are returned", ints(3, 1, 2), 3);
        suite.edge("all counts differ, all values are returned", ints(1, 2, 2, 3, 3, 3), 3);
        suite.edge("the smallest value is the most frequent", ints(9, 1, 1, 5), 1);
        suite.edge("the most frequent value comes last", ints(1, 2, 3, 3), 1);
        suite.edge("the first value is the least frequent", ints(6, 4, 4, 5, 5), 2);
        suite.edge("a tie for the first place", ints(2, 1, 2, 1, 3), 2);
        suite.edge("a tie for the last place", ints(8, 8, 8, 5, 6, 7), 2);
        suite.edge("no two equal elements are neighbors", ints(1, 2, 1, 3, 1, 2), 2);
        suite.edge("a long run and a more frequent value", ints(4, 4, 4, 9, 1, 9, 2, 9, 3, 9), 1);
        suite.edge("k is larger than the highest count", ints(1, 1, 2, 2, 3, 3, 4), 4);
        suite.edge("zero and negative values", ints(0, -5, -5, 0, -5, 1), 2);
        suite.edge("a value and its negative", ints(6, -6, -6), 1);
        suite.edge("the largest and the smallest value", ints(VALUE_MAX, -VALUE_MAX, VALUE_MAX), 1);
        suite.edge("the bounds of the constraints", ints(10_000, -10_000, -10_000), 1);
        suite.edge("counts around 128 and 256", repeated(127, 257, 255, 128, 256), 2);
        suite.random("few values", 50, r -> any(r, r.between(1, 15), 3));
        suite.random("more values", 25, r -> any(r, r.between(20, 60), 10));
        suite.random("ties", 10, r -> input(ints(1, 2, 3, r.between(1, 9)), r.between(1, 3)));
        suite.random("counts that differ by one", 30, Tests::close);
        suite.scale("many different values", sizesUpTo(100_000), (r, n) -> large(r, n, 10));
        suite.scale("k is large", sizesUpTo(100_000), (r, n) -> large(r, n, n / 2));
        suite.extreme("counts above 32,767 and 65,535", repeated(1_000, 66_000, 33_000), 2);
        suite.extreme("a count of 50,000 beats 49,999", repeated(1, 50_000, 49_999), 1);
    }

    private static Input any(Rand r, int n, int highest) {
        int[] nums = r.ints(n, -highest, highest);
        return input(nums, untied(nums, r.between(1, counts(nums).size())));
    }

    /// Almost half of the elements repeat an earlier one, often the first. The others are random.
    private static Input large(Rand r, int n, int k) {
        // The range grows with n, or a pass per distinct value would look linear.
        int bound = Math.clamp(n / 10, 10, 10_000);
        int[] nums = r.ints(n, -bound, bound);
        for (int i = 100; i < n; i++) {
            if (r.chance(0.45)) {
                nums[i] = nums[r.chance(0.1) ? 0 : r.between(0, i - 1)];
            }
        }
        return input(nums, untied(nums, Math.min(k, counts(nums).size() / 2)));
    }

    /// The smallest number from k on for which there's no tie for the last place.
    private static int untied(int[] nums, int k) {
        int[] counts = counts(nums).values().stream().mapToInt(count -> -count).sorted().toArray();
        while (k < counts.length && counts[k - 1] == counts[k]) {
            k++;
        }
        return k;
    }

    /// The value i, `counts[i]` times.
    private static int[] repeated(int... counts) {
        int[] nums = new int[Arrays.stream(counts).sum()];
        for (int value = 0, start = 0; value < counts.length; start += counts[value++]) {
            Arrays.fill(nums, start, start + counts[value], value);
        }
        return nums;
    }

    /// Many values are equally frequent, and k of them occur once more.
    private static Input close(Rand r) {
        int[] values = r.distinctInts(r.between(8, 30), -10_000, 10_000);
        int k = r.between(1, values.length - 1);
        int[] nums = new int[values.length * r.between(1, 3) + k];
        Arrays.setAll(nums, i -> values[i % values.length]);
        r.shuffle(nums);
        return input(nums, k);
    }

    static void valid(int[] nums, int k) {
        require(
                nums.length >= 1 && nums.length <= LENGTH_MAX,
                "nums has 1 to 100,000 elements, not " + nums.length);
        requireAll(nums, -VALUE_MAX, VALUE_MAX, "nums");
        int distinct = counts(nums).size();
        require(
                k >= 1 && k <= distinct,
                "k is between 1 and the number of distinct values, " + distinct + ", not " + k);
    }

    static void known(int[] nums, int k) {
        require(untied(nums, k) == k, "What if several values are tied for the last place?");
        require(
                Arrays.stream(nums).allMatch(value -> value >= -10_000 && value <= 10_000),
                "What if the values go up to a billion?");
    }

    static void check(int[] nums, int k, int[] expected, int[] actual) {
        require(actual.length == k, "the answer has " + actual.length + " values instead of " + k);
        Map<Integer, Integer> counts = counts(nums);
        var seen = new HashSet<Integer>();
        for (int value : actual) {
            require(counts.containsKey(value), value + " isn't in nums");
            require(seen.add(value), value + " is in the answer twice");
        }
        int found = total(actual, counts);
        int possible = total(expected, counts);
        require(
                found == possible,
                (k == 1 ? "this value appears " : "these values appear ")
                        + (found == 1 ? "once" : found + " times")
                        + (k == 1
                                ? ", but the most frequent one appears "
                                : " in total, but the most frequent ones appear ")
                        + possible
                        + " times");
    }

    private static Map<Integer, Integer> counts(int[] nums) {
        var counts = new HashMap<Integer, Integer>();
        for (int num : nums) {
            counts.merge(num, 1, Integer::sum);
        }
        return counts;
    }

    private static int total(int[] values, Map<Integer, Integer> counts) {
        return Arrays.stream(values).map(counts::get).sum();
    }
}
