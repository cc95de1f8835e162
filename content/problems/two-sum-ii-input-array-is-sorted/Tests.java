import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashMap;
import onsite.tests.*;

/// The pair is unique, so generators plant one and then make sure that there's no other.
public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 200_000;
    private static final int VALUE_MAX = 1_000_000_000;
    private static final int KNOWN_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("two equal numbers", ints(4, 4), 8);
        suite.edge("the first and the last", ints(1, 5, 6, 20), 21);
        suite.edge("the first two", ints(1, 2, 5, 9), 3);
        suite.edge("the last two", ints(1, 2, 5, 9), 14);
        suite.edge("the middle two", ints(1, 3, 4, 20), 7);
        suite.edge("neither neighbors nor at the ends", ints(1, 3, 6, 11, 30), 14);
        suite.edge("half of the target appears once", ints(1, 5, 6, 9), 10);
        suite.edge("equal numbers in the middle", ints(1, 6, 6, 20), 12);
        suite.edge("other numbers repeat", ints(2, 2, 2, 5, 8, 9, 9), 13);
        suite.edge("the target is 0", ints(-8, -3, 1, 3, 9), 0);
        suite.edge("zero twice", ints(-4, 0, 0, 7), 0);
        suite.edge("only negative numbers", ints(-9, -7, -4, -1), -11);
        suite.edge("the smallest sum", ints(-VALUE_MAX, -VALUE_MAX, 0, 5), -2 * VALUE_MAX);
        suite.edge("the largest sum", ints(-5, 0, VALUE_MAX, VALUE_MAX), 2 * VALUE_MAX);
        suite.edge(
                "the target is more than 2^31 above the first number",
                ints(-VALUE_MAX, VALUE_MAX - 1, VALUE_MAX),
                2 * VALUE_MAX - 1);
        suite.edge(
                "the target is more than 2^31 below the last number",
                ints(-VALUE_MAX, 1 - VALUE_MAX, VALUE_MAX),
                1 - 2 * VALUE_MAX);
        suite.edge("-1,000 and 1,000", ints(-KNOWN_MAX, 0, 7, KNOWN_MAX), KNOWN_MAX);
        suite.edge("the smallest target", ints(-KNOWN_MAX, -999, -2, 0, KNOWN_MAX), -KNOWN_MAX);
        suite.edge("the smallest and the largest number", ints(-KNOWN_MAX, 3, 998, KNOWN_MAX), 0);
        suite.random("short arrays", 50, r -> numbers(r, r.between(2, 8), 20));
        suite.random("longer arrays", 20, r -> numbers(r, r.between(20, 60), 500));
        suite.scale(
                "the pair is in the middle",
                including(30_000, sizesUpTo(LENGTH_MAX)),
                Tests::middlePair);
        suite.extreme("the pair follows 140,000 zeros", pairAfterZeros(140_000), 2);
        suite.extreme("70,000 equal numbers lie between the pair", framed(70_002, 1, 2, 4), 5);
        suite.extreme("the pair follows 29,998 zeros", pairAfterZeros(29_998), 2);
        suite.extreme("29,998 equal numbers lie between the pair", framed(30_000, 1, 2, 4), 5);
    }

    private static Input numbers(Rand r, int n, int bound) {
        while (true) {
            int[] numbers = r.sortedInts(n, -bound, bound);
            int i = r.between(0, n - 2);
            int target = numbers[i] + numbers[r.between(i + 1, n - 1)];
            if (pairs(numbers, target) == 1) {
                return input(numbers, target);
            }
        }
    }

    /// All numbers are even but one, and only a sum with that one can be odd.
    private static Input middlePair(Rand r, int n) {
        int[] numbers = new int[n];
        Arrays.setAll(numbers, i -> i < n / 2 ? -2 * r.between(0, 500) : 2 * r.between(2, 500));
        numbers[0] = 1;
        numbers[1] = 2;
        Arrays.sort(numbers);
        return input(numbers, 3);
    }

    /// All values are equal, except for the first and the last one.
    private static int[] framed(int n, int first, int between, int last) {
        int[] values = new int[n];
        Arrays.fill(values, between);
        values[0] = first;
        values[n - 1] = last;
        return values;
    }

    private static int[] pairAfterZeros(int zeros) {
        int[] numbers = new int[zeros + 2];
        Arrays.fill(numbers, zeros, zeros + 2, 1);
        return numbers;
    }

    static void valid(int[] numbers, int target) {
        require(
                numbers.length >= 2 && numbers.length <= LENGTH_MAX,
                "numbers has 2 to 200,000 elements, not " + numbers.length);
        requireAll(numbers, -VALUE_MAX, VALUE_MAX, "numbers");
        require(
                Math.abs((long) target) <= 2 * VALUE_MAX,
                "target lies between -2,000,000,000 and 2,000,000,000");
        for (int i = 1; i < numbers.length; i++) {
            require(
                    numbers[i - 1] <= numbers[i],
                    "numbers is in ascending order, but "
                            + numbers[i]
                            + " follows "
                            + numbers[i - 1]);
        }
        require(pairs(numbers, target) == 1, "exactly one pair adds up to target");
    }

    /// How many pairs add up to the target.
    private static long pairs(int[] numbers, int target) {
        var seen = new HashMap<Long, Integer>();
        long pairs = 0;
        for (int number : numbers) {
            pairs += seen.getOrDefault((long) target - number, 0);
            seen.merge((long) number, 1, Integer::sum);
        }
        return pairs;
    }

    static void known(int[] numbers, int target) {
        require(numbers.length <= 30_000, "What if there are 200,000 numbers?");
        require(
                Math.abs(target) <= KNOWN_MAX
                        && Arrays.stream(numbers).allMatch(value -> Math.abs(value) <= KNOWN_MAX),
                "What if the numbers go up to a billion?");
    }
}
