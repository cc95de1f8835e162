import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NUMBERS_MAX = 150_000;
    private static final int BOUND = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no numbers", ints());
        suite.edge("one number", ints(3));
        suite.edge("one negative number", ints(-3));
        suite.edge("only zero", ints(0));
        suite.edge("two numbers, the negative one is farther from zero", ints(-5, 2));
        suite.edge("two numbers, the positive one is farther from zero", ints(-2, 5));
        suite.edge("two numbers with equal squares", ints(-4, 4));
        suite.edge("all numbers are positive", ints(1, 2, 5, 9));
        suite.edge("all numbers are negative", ints(-9, -5, -2, -1));
        suite.edge("one negative number, then positive ones", ints(-4, 1, 2, 3, 7));
        suite.edge("one positive number after negative ones", ints(-7, -3, -2, -1, 4));
        suite.edge("zero at the start", ints(0, 1, 4));
        suite.edge("zero at the end", ints(-4, -1, 0));
        suite.edge("several zeros in the middle", ints(-2, -1, 0, 0, 0, 1, 3));
        suite.edge("all numbers are equal", ints(-6, -6, -6));
        suite.edge("pairs of opposite numbers", ints(-3, -2, -1, 1, 2, 3));
        suite.edge("from both sides in turn", ints(-8, -6, -4, -2, 1, 3, 5, 7));
        suite.edge("the negative side first, then the other", ints(-9, -8, -7, 1, 2, 3));
        suite.edge("the positive side first, then the other", ints(-3, -2, -1, 7, 8, 9));
        suite.edge("the smallest square comes from the negative side", ints(-7, -1, 3, 4));
        suite.edge("the largest and smallest numbers", ints(-BOUND, -BOUND + 1, BOUND - 1, BOUND));
        suite.extreme(
                "66,000 times -1 and as often 1",
                IntStream.range(0, 132_000).map(i -> i < 66_000 ? -1 : 1).toArray());
        suite.extreme("every number once", IntStream.rangeClosed(-BOUND, BOUND).toArray());
        suite.random("small", 60, r -> input(r.sortedInts(r.between(0, 12), -5, 5)));
        suite.random("larger", 20, r -> input(r.sortedInts(r.between(10, 50), -200, 200)));
        suite.random("mostly negative", 10, r -> input(r.sortedInts(r.between(3, 20), -50, 5)));
        suite.random("very large", 10, r -> input(r.sortedInts(r.between(2, 20), -BOUND, BOUND)));
        suite.scale(
                "both signs",
                including(10_000, sizesUpTo(128_000)),
                (r, n) -> input(r.sortedInts(n, -999, 999)));
        suite.scale(
                "all negative",
                including(10_000, sizesUpTo(128_000)),
                (r, n) -> input(r.sortedInts(n, -999, -1)));
        suite.extreme(
                "5,000 copies each of -1 and 1",
                IntStream.range(0, 10_000).map(i -> i < 5_000 ? -1 : 1).toArray());
    }

    static void valid(int[] nums) {
        require(nums.length <= NUMBERS_MAX, "nums has 0 to 150,000 numbers, not " + nums.length);
        requireAll(nums, -BOUND, BOUND, "nums");
        for (int i = 1; i < nums.length; i++) {
            require(
                    nums[i - 1] <= nums[i],
                    "nums is in ascending order, but " + nums[i] + " follows " + nums[i - 1]);
        }
    }

    static void known(int[] nums) {
        require(nums.length <= 10_000, "What if there are 150,000 numbers?");
        require(nums.length > 0, "What if the array is empty?");
    }
}
