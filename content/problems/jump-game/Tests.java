import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 100_000;
    private static final int JUMP_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single index with a jump", ints(3));
        suite.edge("two indices, no jump", ints(0, 1));
        suite.edge("two indices, one step", ints(1, 0));
        suite.edge("the last index is just within reach", ints(2, 0, 0));
        suite.edge("the last index is one step out of reach", ints(2, 0, 0, 0));
        suite.edge("a jump past the end", ints(9, 0, 0));
        suite.edge("the longest jump ends in a dead end", ints(2, 3, 0, 0, 1));
        suite.edge("a zero you can jump over", ints(1, 2, 0, 1, 0));
        suite.edge("a zero you can't jump over", ints(1, 1, 0, 4, 1));
        suite.edge("two zeros in a row, one jump clears them", ints(1, 3, 0, 0, 1));
        suite.edge("two zeros in a row, no jump clears them", ints(1, 2, 0, 0, 1));
        suite.edge("a large value after the dead end", ints(1, 0, 9, 9));
        suite.edge("steps of 1 only", ints(1, 1, 1, 1, 1));
        suite.edge("an early jump reaches farther than later ones", ints(4, 1, 0, 0, 0));
        suite.edge("all values are 0", ints(0, 0, 0));
        suite.edge("the largest jump", ints(JUMP_MAX, 0));
        suite.edge("one long jump reaches the last index", longJump(100, 101));
        suite.edge("one long jump is a step too short", longJump(99, 101));
        suite.edge("a long jump clears the last zeros", longJump(1_000, 999));
        suite.edge("a jump of 32,768", longJump(32_768, 3));
        suite.edge("a jump of 65,536", longJump(65_536, 3));
        suite.extreme("one jump over 9,999 indices", longJump(9_999, 10_000));
        suite.random("short jumps", 60, r -> input(r.ints(r.between(1, 10), 0, 2)));
        suite.random("longer jumps", 30, r -> input(r.ints(r.between(5, 15), 0, 3)));
        suite.random("many zeros", 20, Tests::manyZeros);
        suite.random("jumps that barely connect", 40, r -> barely(r, r.between(20, 200)));
        suite.scale("no dead ends", sizesUpTo(LENGTH_MAX), (r, n) -> input(r.ints(n, 1, 5)));
        suite.scale(
                "a dead end before the last index",
                ints(312, 625, 1_250, 2_500, 25_000, LENGTH_MAX),
                Tests::deadEnd);
        suite.extreme("one jump over all other indices", longJump(LENGTH_MAX - 1, LENGTH_MAX));
        suite.extreme("10,000 indices, only the last jump is too short", lastJumpShort());
    }

    /// All other values are 0.
    private static int[] longJump(int first, int length) {
        int[] nums = new int[length];
        nums[0] = first;
        return nums;
    }

    private static Input manyZeros(Rand r) {
        int[] nums = r.ints(r.between(4, 14), 0, 5);
        for (int i = 1; i < nums.length; i++) {
            nums[i] = r.chance(0.6) ? 0 : nums[i];
        }
        return input(nums);
    }

    /// Every jump stays in front of the last index, so there's always one more to try.
    private static Input deadEnd(Rand r, int n) {
        int[] nums = new int[n];
        Arrays.setAll(nums, i -> Math.max(0, n - 2 - i));
        return input(nums);
    }

    /// One chain of jumps leads to the end, and all others fall short. Half of the time, one of its
    /// jumps is shortened.
    private static Input barely(Rand r, int n) {
        int[] nums = new int[n];
        int from = 0;
        int shortened = r.chance(0.5) ? r.between(0, n - 2) : -1;
        while (from < n - 1) {
            int to = Math.min(n - 1, from + r.between(1, 30));
            for (int i = from + 1; i < to; i++) {
                nums[i] = r.chance(0.8) ? 0 : r.between(0, to - i - 1);
            }
            nums[from] = to - from - (from <= shortened && shortened < to ? 1 : 0);
            from = to;
        }
        return input(nums);
    }

    private static int[] lastJumpShort() {
        int[] nums = new int[10_000];
        Arrays.setAll(nums, i -> i % 99 == 0 ? 99 : 0);
        nums[9_900]--;
        return nums;
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= LENGTH_MAX,
                "nums has 1 to 100,000 numbers, not " + nums.length);
        requireAll(nums, 0, JUMP_MAX, "nums");
    }

    static void known(int[] nums) {
        require(nums.length <= 10_000, "What if there are 100,000 elements?");
    }
}
