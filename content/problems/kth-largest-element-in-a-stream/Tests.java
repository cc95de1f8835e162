import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 100_000;
    private static final int LEAST = Integer.MIN_VALUE;
    private static final int GREATEST = Integer.MAX_VALUE;

    @Override
    public void define(Suite suite) {
        suite.edge("a single value", stream(1, ints(), 7));
        suite.edge("the maximum of falling values", stream(1, ints(), 9, 7, 5));
        suite.edge("the maximum of rising values", stream(1, ints(), 5, 7, 9));
        suite.edge("one value less than k at the start", stream(3, ints(5, 8), 6, 7, 9));
        suite.edge("one value less than k, and the new one is the smallest", stream(2, ints(4), 1));
        suite.edge("exactly k values at the start", stream(2, ints(4, 8), 6, 5, 9));
        suite.edge("many more than k values at the start", stream(2, ints(9, 1, 8, 2, 7), 4, 10));
        suite.edge("the new value is too small", stream(2, ints(10, 20, 30), 5, 6, 7));
        suite.edge("the new value is the k-th largest", stream(2, ints(10, 20, 30), 25));
        suite.edge("the new value is the largest", stream(2, ints(10, 20, 30), 40));
        suite.edge("the new value equals the k-th largest", stream(2, ints(10, 20, 30), 20, 20));
        suite.edge("all values are equal", stream(3, ints(6, 6, 6), 6, 6));
        suite.edge("duplicates count separately", stream(3, ints(9, 9, 5), 9, 5));
        suite.edge("the smallest of all values", stream(4, ints(3, 1, 2), 0));
        suite.edge("zeros and negative values", stream(2, ints(-5, 0, -3), -4, -1, 0, 0));
        suite.edge(
                "the largest and smallest values",
                stream(2, ints(LEAST, GREATEST), LEAST, 0, GREATEST, -1));
        suite.edge("the bounds of the constraints", stream(2, ints(10_000), -10_000, 10_000));
        suite.edge(
                "only the lower bound",
                stream(3, ints(-10_000, -10_000), -10_000, -10_000, -9_999));
        suite.random("short streams", 60, r -> any(r, r.between(0, 5), r.between(1, 8), 6));
        suite.random("longer streams", 30, r -> any(r, r.between(10, 40), 30, 1_000));
        suite.random("large values", 15, r -> any(r, r.between(5, 20), 15, GREATEST));
        suite.random("many equal values", 30, r -> any(r, r.between(10, 40), 40, 2));
        suite.scale(
                "values in any order",
                including(20_000, sizesUpTo(2 * COUNT_MAX)),
                Tests::anyOrder);
        suite.scale(
                "the values never fall",
                including(20_000, sizesUpTo(2 * COUNT_MAX)),
                Tests::rising);
        suite.extreme(
                "100,000 equal values, and k is one more",
                stream(COUNT_MAX + 1, new int[COUNT_MAX], -10_000, -1, 10_000, 0, 1));
        suite.extreme(
                "70,000 equal values, and k is almost as large",
                stream(69_998, new int[70_000], -1, 1, 0, -5));
        suite.extreme(
                "10,000 equal values, and k is one more",
                stream(10_001, new int[10_000], -10_000, -1, 10_000, 0, 1));
    }

    private static Calls stream(int k, int[] nums, int... added) {
        var stream = constructed(k, nums);
        for (int val : added) {
            stream.call("add", val);
        }
        return stream.build();
    }

    private static Input any(Rand r, int n, int calls, int bound) {
        int k = r.between(1, n + 1);
        return input(stream(k, r.ints(n, -bound, bound), r.ints(calls, -bound, bound)));
    }

    /// Half of the n values are there at the start.
    private static Input anyOrder(Rand r, int n) {
        return input(stream(n / 4, r.ints(n / 2, -10_000, 10_000), r.ints(n / 2, -10_000, 10_000)));
    }

    private static Input rising(Rand r, int n) {
        int[] nums = r.sortedInts(n / 2, -10_000, 0);
        int[] added = r.sortedInts(n / 2, 1, 10_000);
        return input(stream(n / 4, nums, added));
    }

    static void valid(Calls stream) {
        int k = ((Number) stream.constructor().get(0)).intValue();
        int n = ((int[]) stream.constructor().get(1)).length;
        require(n <= COUNT_MAX, "nums has 0 to 100,000 values, not " + n);
        require(k >= 1, "k is at least 1, not " + k);
        require(k <= n + 1, "k is at most " + (n + 1) + ", the length of nums plus 1, not " + k);
        int calls = stream.calls().size();
        require(
                calls >= 1 && calls <= COUNT_MAX,
                "there are 1 to 100,000 calls of add, not " + calls);
    }

    static void known(Calls stream) {
        int[] nums = (int[]) stream.constructor().get(1);
        IntStream added = stream.calls().stream().mapToInt(call -> call.intAt(0));
        require(
                IntStream.concat(Arrays.stream(nums), added)
                        .allMatch(value -> value >= -10_000 && value <= 10_000),
                "What if the values can be any 32-bit integer?");
        require(stream.calls().size() <= 10_000, "What if there are 100,000 calls?");
        require(nums.length <= 10_000, "What if you start with 100,000 values?");
    }
}
