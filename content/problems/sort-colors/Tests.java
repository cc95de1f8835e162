import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("a single 0", ints(0));
        suite.edge("a single 1", ints(1));
        suite.edge("a single 2", ints(2));
        suite.edge("only 0s", ints(0, 0, 0));
        suite.edge("only 2s", ints(2, 2, 2));
        suite.edge("no 0s", ints(2, 1, 2, 1));
        suite.edge("no 1s", ints(2, 0, 2, 0));
        suite.edge("no 2s", ints(1, 0, 1, 0));
        suite.edge("already sorted", ints(0, 0, 1, 1, 2, 2));
        suite.edge("in descending order", ints(2, 2, 1, 1, 0, 0));
        suite.edge("a 2 is swapped with a 0", ints(1, 2, 0));
        suite.edge("a 2 is swapped with a 2", ints(2, 1, 0, 2));
        suite.edge("the last value is a 0", ints(1, 0));
        suite.random("short arrays", 60, r -> input(r.ints(r.between(1, 8), 0, 2)));
        suite.random("longer arrays", 20, r -> input(r.ints(r.between(20, 300), 0, 2)));
        suite.scale(
                "random colors",
                including(300, sizesUpTo(200_000)),
                (r, n) -> input(r.ints(n, 0, 2)));
        suite.scale(
                "descending colors",
                including(300, sizesUpTo(100_000)),
                (r, n) -> input(IntStream.range(0, n).map(i -> 2 - 3 * i / n).toArray()));
        suite.extreme("140,000 1s between a 2 and a 0", framed(140_002, 2, 1, 0));
        suite.extreme("298 ones between a 2 and a 0", framed(300, 2, 1, 0));
    }

    /// All values are equal, except for the first and the last one.
    private static int[] framed(int n, int first, int between, int last) {
        int[] values = new int[n];
        Arrays.fill(values, between);
        values[0] = first;
        values[n - 1] = last;
        return values;
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= 200_000,
                "nums has 1 to 200,000 numbers, not " + nums.length);
        requireAll(nums, 0, 2, "nums");
    }

    static void known(int[] nums) {
        require(nums.length <= 300, "What if there are 200,000 values?");
    }
}
