import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 200_000;
    private static final int NUMBER_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single number", ints(5));
        suite.edge("two numbers ascending", ints(1, 2));
        suite.edge("two numbers descending", ints(2, 1));
        suite.edge("two equal numbers", ints(4, 4));
        suite.edge("ascending", ints(1, 2, 3, 4, 5));
        suite.edge("descending", ints(5, 4, 3, 2, 1));
        suite.edge("all numbers are equal", ints(7, 7, 7, 7));
        suite.edge("ascending with every number twice", ints(1, 1, 2, 2, 3, 3));
        suite.edge("the longest run begins late", ints(8, 9, 1, 2, 3));
        suite.edge("the longest run begins with the second smallest", ints(2, 1, 3, 4, 0, 5));
        suite.edge("a late small number must not shorten anything", ints(3, 4, 5, 1));
        suite.edge("late small numbers grow into a longer run", ints(7, 8, 1, 2, 3));
        suite.edge("a large number early on", ints(1, 100, 2, 3, 4));
        suite.edge("zigzag", ints(3, 1, 4, 2, 5, 3, 6));
        suite.edge("neighbours never ascend", ints(5, 1, 1));
        suite.edge("an end is replaced and then matched again", ints(2, 5, 3, 5, 3, 4));
        suite.edge("negative numbers", ints(-1, -5, -4, -3, -9));
        suite.edge("the largest distance between two numbers", ints(-NUMBER_MAX, NUMBER_MAX, 0));
        suite.edge(
                "from the smallest number to the largest",
                ints(-NUMBER_MAX, 0, NUMBER_MAX - 1, NUMBER_MAX));
        suite.edge("the bounds of the constraints", ints(-10_000, 0, 9_999, 10_000));
        suite.random("few values", 50, r -> input(r.ints(r.between(1, 9), -2, 3)));
        suite.random("many values", 30, r -> input(r.ints(r.between(5, 14), -50, 50)));
        suite.random("almost ascending", 20, r -> ascending(r, r.between(6, 14), 4));
        suite.scale("ascending with noise", sizesUpTo(2_500), (r, n) -> ascending(r, n, 4));
        suite.scale("ascending with noise, then low", doubling(LENGTH_MAX / 16, 5), Tests::thenLow);
        suite.scale(
                "random",
                doubling(LENGTH_MAX / 16, 5),
                (r, n) -> input(r.ints(n, -99_999, 99_999)));
        suite.extreme("1,100 ascending numbers", numbers(1_100, i -> 18 * i - 10_000));
        suite.extreme("300 times the smallest number", numbers(300, i -> -10_000));
        suite.extreme(
                "a long run, then a longer and lower one",
                numbers(601, i -> i < 300 ? 900 + i : i));
        suite.extreme(
                "a run is continued after a long descent",
                numbers(700, i -> i < 20 || i >= 680 ? i : -i));
        suite.extreme("descending blocks that ascend", numbers(900, i -> i / 30 * 60 - i));
        suite.extreme("1,000 numbers in any order", Rand.seeded(1).ints(1_000, -10_000, 10_000));
    }

    private static Input thenLow(Rand r, int n) {
        int[] nums = new int[n];
        Arrays.setAll(nums, i -> (i < n / 5 * 4 ? i : 0) + r.between(-1, 1));
        return input(nums);
    }

    private static Input ascending(Rand r, int n, int noise) {
        int[] nums = new int[n];
        Arrays.setAll(nums, i -> i + r.between(-noise, noise));
        return input(nums);
    }

    private static int[] numbers(int n, IntUnaryOperator value) {
        return IntStream.range(0, n).map(value).toArray();
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= LENGTH_MAX,
                "nums has 1 to 200,000 numbers, not " + nums.length);
        requireAll(nums, -NUMBER_MAX, NUMBER_MAX, "nums");
    }

    static void known(int[] nums) {
        require(nums.length <= 2_500, "What if there are 200,000 values?");
        require(
                Arrays.stream(nums).allMatch(value -> value >= -10_000 && value <= 10_000),
                "What if the values go up to a billion?");
    }
}
