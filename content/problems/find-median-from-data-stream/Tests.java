import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int CALLS_MAX = 200_000;
    private static final int NUM_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one number", medians(5));
        suite.edge("zero", medians(0));
        suite.edge("two numbers, ascending", medians(1, 2));
        suite.edge("two numbers, descending", medians(2, 1));
        suite.edge("two numbers with an even sum", medians(1, 3));
        suite.edge("the same number again and again", medians(4, 4, 4, 4, 4));
        suite.edge("ascending", medians(1, 2, 3, 4, 5, 6, 7));
        suite.edge("descending", medians(7, 6, 5, 4, 3, 2, 1));
        suite.edge("from the middle outward", medians(50, 40, 60, 30, 70, 20, 80));
        suite.edge("from both ends to the middle", medians(10, 90, 20, 80, 30, 70, 50));
        suite.edge("the third number is the middle", medians(1, 9, 5));
        suite.edge("negative numbers", medians(-3, -8, -1, -6));
        suite.edge("the average is negative and not an integer", medians(-3, -4));
        suite.edge("the average of a negative and a positive number", medians(-3, 4));
        suite.edge("duplicates of the median", medians(5, 1, 5, 9, 5, 5, 1));
        suite.edge("the largest numbers", medians(NUM_MAX, NUM_MAX, NUM_MAX - 1, NUM_MAX - 1));
        suite.edge("the smallest numbers", medians(-NUM_MAX, -NUM_MAX, 1 - NUM_MAX));
        suite.edge("far apart", medians(NUM_MAX, -NUM_MAX, 1));
        suite.edge("the order by text isn't the order by value", medians(9, 10, 100, 2));
        suite.edge(
                "the same median twice",
                constructed()
                        .call("addNum", 3)
                        .call("addNum", 8)
                        .call("findMedian")
                        .call("findMedian")
                        .build());
        suite.edge("only additions", constructed().call("addNum", 3).call("addNum", 1).build());
        suite.edge("the bounds of the constraints", medians(100_000, 99_999, -100_000, -100_000));
        suite.extreme("the same number 33,000 times", oftenTheSame(33_000));
        suite.extreme(
                "the median jumps between both bounds",
                medians(IntStream.range(0, 12_000).map(Tests::bound).toArray()));
        suite.random("small numbers", 40, r -> mixed(r, r.between(2, 20), 5));
        suite.random("larger numbers", 25, r -> mixed(r, r.between(10, 60), 1_000));
        suite.random("very large numbers", 10, r -> mixed(r, r.between(5, 40), NUM_MAX));
        suite.random("the median drifts far and returns", 20, Tests::drifting);
        suite.scale(
                "random numbers",
                including(50_000, sizesUpTo(CALLS_MAX / 2)),
                (r, n) -> input(medians(r.ints(n / 2, -100_000, 100_000))));
        suite.scale(
                "ascending numbers",
                including(50_000, sizesUpTo(CALLS_MAX / 2)),
                (r, n) -> input(medians(r.sortedInts(n / 2, -100_000, 100_000))));
    }

    /// Adds the numbers one by one and asks for the median after each.
    private static Calls medians(int... nums) {
        var finder = constructed();
        for (int num : nums) {
            finder.call("addNum", num).call("findMedian");
        }
        return finder.build();
    }

    private static Input mixed(Rand r, int n, int bound) {
        var finder = constructed().call("addNum", r.between(-bound, bound));
        for (int i = 1; i < n; i++) {
            if (r.chance(0.6)) {
                finder.call("addNum", r.between(-bound, bound));
            } else {
                finder.call("findMedian");
            }
        }
        return input(finder.call("findMedian").build());
    }

    private static Calls oftenTheSame(int n) {
        var finder = constructed().call("addNum", 1).call("addNum", 9);
        for (int i = 0; i < n; i++) {
            finder.call("addNum", 5);
        }
        return finder.call("findMedian").build();
    }

    /// The smallest and the largest number take the lead in turn.
    private static int bound(int i) {
        return (i + 1) % 4 < 2 ? -100_000 : 100_000;
    }

    private static Input drifting(Rand r) {
        int n = r.between(10, 40);
        int sign = r.pick(-1, 1);
        int[] nums = r.ints(5 * n, -500, 500);
        for (int i = n; i < nums.length; i++) {
            nums[i] += sign * (i < 5 * n / 2 ? 1_000 : -1_000);
        }
        return input(medians(nums));
    }

    static void valid(Calls finder) {
        int calls = finder.calls().size();
        require(
                calls >= 1 && calls <= CALLS_MAX,
                "after the constructor, there are 1 to 200,000 calls, not " + calls);
        require(
                finder.calls().getFirst().method().equals("addNum"),
                "findMedian is never called before addNum");
        for (Calls.Call call : finder.calls()) {
            if (call.method().equals("addNum")) {
                require(
                        Math.abs((long) call.intAt(0)) <= NUM_MAX,
                        "num is between -1,000,000,000 and 1,000,000,000, not " + call.intAt(0));
            }
        }
    }

    static void known(Calls finder) {
        require(finder.calls().size() <= 50_000, "What if there are 200,000 calls?");
        for (Calls.Call call : finder.calls()) {
            require(
                    call.arguments().isEmpty() || Math.abs(call.intAt(0)) <= 100_000,
                    "What if the numbers go up to a billion?");
        }
    }
}
