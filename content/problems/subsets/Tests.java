import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NUMBERS_MAX = 15;
    private static final int NUMBER_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no modules", ints());
        suite.edge("one module", ints(5));
        suite.edge("one module with the id 0", ints(0));
        suite.edge("two modules, the larger id first", ints(9, 2));
        suite.edge("ids in ascending order", ints(1, 2, 3, 4));
        suite.edge("ids in descending order", ints(4, 3, 2, 1));
        suite.edge("the first and the last without those between", ints(8, 1, 6));
        suite.edge("negative ids and zero", ints(0, -1, 1));
        suite.edge("the largest and smallest ids", ints(NUMBER_MAX, -NUMBER_MAX));
        suite.edge("the order by text is not the order by value", ints(2, 10, -3, 33));
        suite.edge("six modules", ints(3, 1, 4, 5, 9, 2));
        suite.edge("seven modules", ints(7, 6, 5, 4, 3, 2, 1));
        suite.edge("one id has the digits of two others", ints(1, 2, 12));
        suite.edge("different subsets with the same Java hash code", ints(0, 1, 31, 62));
        suite.edge("ids that agree in their lowest bits", ints(1, 33, 65, 257, -255));
        suite.edge("minus one and minus two", ints(-1, -2, 1, 2));
        suite.random("few modules", 40, r -> modules(r, r.between(0, 5), 9));
        suite.random("more modules", 15, r -> modules(r, r.between(6, 8), NUMBER_MAX));
        suite.scale(
                "one module more each time",
                IntStream.rangeClosed(10, NUMBERS_MAX).toArray(),
                (r, n) -> input(r.distinctInts(n, -10, 10)));
        suite.random("more modules with small numbers", 15, r -> modules(r, r.between(6, 8), 10));
    }

    private static Input modules(Rand r, int n, int bound) {
        return input(r.distinctInts(n, -bound, bound));
    }

    static void valid(int[] nums) {
        require(nums.length <= NUMBERS_MAX, "nums has 0 to 15 numbers, not " + nums.length);
        requireAll(nums, -NUMBER_MAX, NUMBER_MAX, "nums");
        require(
                Arrays.stream(nums).distinct().count() == nums.length,
                "the numbers of nums are all different");
    }

    static void known(int[] nums) {
        require(nums.length <= 10, "What if there are 15 numbers?");
        require(allBetween(nums, -10, 10), "What if the values go up to 1,000?");
        require(nums.length > 0, "What if the array is empty?");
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
        for (List<Integer> subset : expected) {
            require(!missing.contains(sorted(subset)), "the subset " + subset + " is missing");
        }
    }

    private static List<Integer> sorted(List<Integer> subset) {
        return subset.stream().sorted().toList();
    }
}
