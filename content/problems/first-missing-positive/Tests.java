import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("only 1", ints(1));
        suite.edge("only 2", ints(2));
        suite.edge("only 0", ints(0));
        suite.edge("only negatives", ints(-1, -2));
        suite.edge("no gap", ints(3, 1, 2));
        suite.edge("duplicates", ints(2, 2, 1, 1));
        suite.edge("a zero in the first slot", ints(0, 1, 2));
        suite.edge("one swap per slot isn't enough", ints(3, 4, 2, 1));
        suite.edge("the gap's negative is present", ints(1, -2, 3));
        suite.edge("the 32-bit limits", ints(Integer.MIN_VALUE, Integer.MAX_VALUE, 1));
        suite.edge("large values with small low bits", ints(1, 34, 66, 65_538));
        // Some solutions overwrite useless values with a round number, which then seems present.
        for (int round : ints(100, 200, 300, 400, 500, 600, 1_000, 10_000)) {
            for (int missing : ints(round - 1, round, round + 1)) {
                int[] nums = IntStream.range(0, missing).toArray();
                suite.extreme("every number from 0 to " + (missing - 1), nums);
            }
        }
        suite.random("small values", 60, r -> input(r.ints(r.between(1, 10), -2, 6)));
        suite.random(
                "nearly a permutation",
                60,
                r -> input(damaged(r, r.between(3, 150), r.between(0, 3))));
        suite.scale("a permutation", sizesUpTo(100_000), (r, n) -> input(damaged(r, n, 0)));
        suite.scale(
                "descending pairs",
                sizesUpTo(50_000),
                (r, n) -> input(IntStream.range(0, n).map(i -> (n - i) / 2).toArray()));
    }

    private static int[] damaged(Rand r, int n, int changes) {
        int[] nums = r.distinctInts(n, 1, n);
        for (int i = 0; i < changes; i++) {
            nums[r.between(0, n - 1)] =
                    r.pick(0, n + 1, r.between(-n, n), Integer.MIN_VALUE, Integer.MAX_VALUE);
        }
        return nums;
    }

    static void valid(int[] nums) {
        require(nums.length >= 1 && nums.length <= 100_000, "nums has 1 to 100,000 numbers");
    }
}
