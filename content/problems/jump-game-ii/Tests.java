import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("a single zero", ints(0));
        suite.edge("one step", ints(1, 0));
        suite.edge("a jump past the end", ints(100_000, 0, 0));
        suite.edge("a range ends at the last index", ints(2, 1, 1));
        suite.edge("only single steps", ints(1, 1, 1, 1));
        suite.edge("the longest jump is a trap", ints(2, 4, 1, 1, 1, 1));
        suite.edge("the largest value is a trap", ints(4, 5, 0, 0, 4, 0, 1, 1, 0));
        suite.edge("a jump of 1,000 past the end", ints(1_000, 0, 0));
        suite.edge(
                "jumps of 1,000 over zeros",
                IntStream.range(0, 3_001).map(i -> i % 1_000 == 0 ? 1_000 : 0).toArray());
        suite.edge(
                "a thousand jumps all fall one short",
                IntStream.range(0, 1_002).map(i -> Math.max(1, 1_000 - i)).toArray());
        suite.extreme("10,000 single steps", IntStream.generate(() -> 1).limit(10_000).toArray());
        suite.random("short jumps", 40, r -> reachable(r, r.between(1, 15), 3));
        suite.random("longer jumps", 30, r -> reachable(r, r.between(10, 40), 8));
        suite.random("a few long jumps among short ones", 40, Tests::fewLong);
        suite.random("long jumps in a short array", 40, r -> reachable(r, r.between(4, 12), 6));
        suite.scale("jumps of up to 1,000", sizesUpTo(10_000), (r, n) -> reachable(r, n, 1_000));
        suite.scale(
                "long jumps that just fall short",
                sizesUpTo(100_000),
                (r, n) -> input(IntStream.range(0, n).map(i -> Math.max(1, n - 2 - i)).toArray()));
        suite.scale("single steps", sizesUpTo(100_000), (r, n) -> input(r.ints(n, 1, 1)));
    }

    private static Input reachable(Rand r, int n, int longest) {
        int[] nums = r.ints(n, 0, longest);
        int farthest = 0;
        for (int i = 0; i < n - 1; i++) {
            if (farthest == i && nums[i] == 0) {
                nums[i] = 1;
            }
            farthest = Math.max(farthest, i + nums[i]);
        }
        return input(nums);
    }

    private static Input fewLong(Rand r) {
        int[] nums = new int[r.between(30, 120)];
        Arrays.setAll(nums, i -> r.chance(0.15) ? r.between(10, 30) : r.between(1, 2));
        return input(nums);
    }

    static void valid(int[] nums) {
        require(nums.length >= 1 && nums.length <= 100_000, "nums has 1 to 100,000 elements");
        requireAll(nums, 0, 100_000, "nums");
        int farthest = 0;
        for (int i = 0; i < nums.length; i++) {
            require(i <= farthest, "the last index has to be reachable");
            farthest = Math.max(farthest, i + nums[i]);
        }
    }

    static void known(int[] nums) {
        require(
                nums.length <= 10_000 && Arrays.stream(nums).allMatch(jump -> jump <= 1_000),
                "What if there are 100,000 elements, and jumps can be just as long?");
    }
}
