import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NUMBERS_MAX = 12;
    private static final int NUMBER_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one number", ints(5));
        suite.edge("two equal numbers", ints(7, 7));
        suite.edge("two different numbers", ints(9, 2));
        suite.edge("all numbers are different", ints(3, 1, 2));
        suite.edge("equal numbers first", ints(1, 1, 2));
        suite.edge("equal numbers last", ints(1, 2, 2));
        suite.edge("equal numbers apart", ints(2, 1, 2));
        suite.edge("two pairs", ints(5, 6, 5, 6));
        suite.edge("three of one kind and one other", ints(8, 3, 8, 8));
        suite.edge("two subsets with the same digits", ints(1, 1, 1, 11));
        suite.edge("twelve equal numbers", IntStream.generate(() -> 6).limit(12).toArray());
        suite.edge("negative numbers and zero", ints(0, -1, 0, -1, 1));
        suite.edge("a number and its opposite", ints(-2, 2, -2, 2));
        suite.edge("the largest and smallest numbers", ints(NUMBER_MAX, -NUMBER_MAX, NUMBER_MAX));
        suite.edge("the order by text isn't the order by value", ints(10, 9, 10, 100));
        suite.edge("-10 and 10", ints(10, -10, 10, 9));
        suite.edge("-1 and 0 read like -10", ints(-1, 0, -10));
        suite.edge(
                "eleven equal numbers and the next one", ints(1, 1, 1, 1, 1, 2, 1, 1, 1, 1, 1, 1));
        suite.edge("equal sums and sums of squares", ints(1, 5, 6, 2, 3, 7, 7));
        suite.edge("six pairs", ints(-10, -2, -1, 0, 1, 10, -10, -2, -1, 0, 1, 10));
        suite.random("few kinds", 40, r -> input(r.ints(r.between(1, 8), 0, 2)));
        suite.random("more kinds", 20, r -> input(r.ints(r.between(3, 9), -5, 5)));
        suite.random("many copies of neighboring numbers", 20, Tests::neighbors);
        suite.scale(
                "all numbers are different",
                IntStream.rangeClosed(7, NUMBERS_MAX).toArray(),
                (r, n) -> input(r.distinctInts(n, -10, 10)));
        suite.scale(
                "four kinds", IntStream.rangeClosed(7, NUMBERS_MAX).toArray(), Tests::fourKinds);
    }

    private static Input fourKinds(Rand r, int n) {
        int[] kinds = r.distinctInts(4, -10, 10);
        int[] nums = new int[n];
        Arrays.setAll(nums, i -> kinds[i % 4]);
        r.shuffle(nums);
        return input(nums);
    }

    private static Input neighbors(Rand r) {
        int low = r.pick(-10, -2, 0, 8);
        return input(r.ints(r.between(9, NUMBERS_MAX), low, low + r.between(1, 2)));
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= NUMBERS_MAX,
                "nums has 1 to 12 numbers, not " + nums.length);
        requireAll(nums, -NUMBER_MAX, NUMBER_MAX, "nums");
    }

    static void check(int[] nums, List<List<Integer>> expected, List<List<Integer>> actual) {
        Set<List<Integer>> missing = new HashSet<>();
        for (List<Integer> subset : expected) {
            missing.add(sorted(subset));
        }
        Set<List<Integer>> seen = new HashSet<>();
        for (List<Integer> subset : actual) {
            List<Integer> sorted = sorted(subset);
            require(seen.add(sorted), "the answer contains the subset " + sorted + " twice");
            require(missing.remove(sorted), subset + " isn't a subset of nums");
        }
        require(missing.isEmpty(), "the answer has " + missing.size() + " subsets too few");
    }

    private static List<Integer> sorted(List<Integer> subset) {
        return subset.stream().sorted().toList();
    }

    static void known(int[] nums) {
        require(nums.length <= 10, "What if there are 12 numbers?");
        require(
                Arrays.stream(nums).allMatch(value -> Math.abs((long) value) <= 10),
                "What if you don't know the range of the numbers?");
    }
}
