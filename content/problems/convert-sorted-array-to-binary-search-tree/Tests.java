import static onsite.tests.Values.*;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NUMBERS_MAX = 100_000;
    private static final int NUMBER_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single number", ints(0));
        suite.edge("two numbers", ints(1, 2));
        suite.edge("three numbers", ints(1, 2, 3));
        suite.edge("five numbers", ints(-9, -3, 0, 4, 5));
        suite.edge("six numbers", ints(1, 2, 3, 4, 5, 6));
        suite.edge("one number more than a full tree", IntStream.range(0, 16).toArray());
        suite.edge("one number less than a full tree", IntStream.range(0, 14).toArray());
        suite.edge("negative numbers", ints(-8, -6, -4, -2));
        suite.edge("the smallest and the largest number", ints(-NUMBER_MAX, 0, NUMBER_MAX));
        suite.edge(
                "consecutive numbers up to the largest",
                IntStream.rangeClosed(NUMBER_MAX - 20, NUMBER_MAX).toArray());
        suite.edge("numbers that double", IntStream.range(0, 30).map(i -> 1 << i).toArray());
        suite.random(
                "a few numbers", 30, r -> input(r.sortedDistinctInts(r.between(1, 12), -20, 20)));
        suite.random(
                "more numbers",
                20,
                r -> input(r.sortedDistinctInts(r.between(20, 70), -NUMBER_MAX, NUMBER_MAX)));
        suite.random(
                "almost a full tree",
                20,
                r -> input(IntStream.range(r.between(-2, 2), 1 << r.between(5, 8)).toArray()));
        suite.scale(
                "many numbers",
                including(10_000, sizesUpTo(100_000)),
                (r, n) -> input(r.sortedDistinctInts(n, -n, n)));
        suite.extreme(
                "numbers that double up to 8,192",
                IntStream.range(0, 14).map(i -> 1 << i).toArray());
    }

    static void valid(int[] nums) {
        int n = nums.length;
        require(n >= 1 && n <= NUMBERS_MAX, "nums has 1 to 100,000 numbers, not " + n);
        requireAll(nums, -NUMBER_MAX, NUMBER_MAX, "nums");
        for (int i = 1; i < n; i++) {
            require(
                    nums[i - 1] < nums[i],
                    "nums is in strictly ascending order, but "
                            + nums[i]
                            + " comes after "
                            + nums[i - 1]);
        }
    }

    static void known(int[] nums) {
        require(nums.length <= 10_000, "What if there are 100,000 numbers?");
        require(allBetween(nums, -10_000, 10_000), "What if the values go up to a billion?");
    }

    static void check(int[] nums, TreeValue expected, TreeValue actual) {
        int n = actual.size();
        require(n == nums.length, "the tree has " + n + " nodes instead of " + nums.length);
        int[] values = new int[n];
        int[][] children = new int[n][2]; // 0, the root, stands for a missing child
        List<Integer> levels = actual.levels();
        int node = 0;
        for (int i = 0; i < levels.size(); i++) {
            if (levels.get(i) != null) {
                values[node] = levels.get(i);
                if (i > 0) {
                    children[(i - 1) / 2][(i - 1) % 2] = node;
                }
                node++;
            }
        }
        requireBalanced(values, children);
        requireInorder(nums, values, children);
    }

    private static void requireBalanced(int[] values, int[][] children) {
        int[] heights = new int[values.length];
        for (int node = values.length - 1; node >= 0; node--) {
            int left = children[node][0] == 0 ? 0 : heights[children[node][0]];
            int right = children[node][1] == 0 ? 0 : heights[children[node][1]];
            require(
                    Math.abs(left - right) <= 1,
                    "the tree isn't balanced: at node "
                            + values[node]
                            + ", the heights are "
                            + left
                            + " and "
                            + right);
            heights[node] = 1 + Math.max(left, right);
        }
    }

    private static void requireInorder(int[] nums, int[] values, int[][] children) {
        Deque<Integer> waiting = new ArrayDeque<>();
        int node = 0;
        boolean there = true;
        for (int number : nums) {
            while (there) {
                waiting.push(node);
                node = children[node][0];
                there = node != 0;
            }
            node = waiting.pop();
            require(
                    values[node] == number,
                    "in inorder, the tree has " + values[node] + " where nums has " + number);
            node = children[node][1];
            there = node != 0;
        }
    }
}
