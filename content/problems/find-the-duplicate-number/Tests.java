import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 200_000;

    @Override
    public void define(Suite suite) {
        suite.edge("three numbers, 1 twice", ints(1, 2, 1));
        suite.edge("three numbers, 2 twice", ints(2, 1, 2));
        suite.edge("the same number three times", ints(2, 2, 2));
        suite.edge("only the largest number", ints(4, 4, 4, 4, 4));
        suite.edge("only the smallest number", ints(1, 1, 1, 1, 1));
        suite.edge("the smallest number twice", ints(1, 2, 3, 4, 1));
        suite.edge("the largest number twice", ints(4, 1, 2, 3, 4));
        suite.edge("ascending, the duplicate at the end", ints(1, 2, 3, 4, 5, 5));
        suite.edge("descending, the duplicate at the start", ints(5, 5, 4, 3, 2, 1));
        suite.edge("the first and the last number", ints(3, 1, 2, 4, 5, 3));
        suite.edge("three times, and a smaller number is missing", ints(1, 3, 4, 4, 4));
        suite.edge("three times, and a larger number is missing", ints(2, 1, 2, 3, 2));
        suite.edge("the cycle has one index", ints(2, 1, 3, 4, 4));
        suite.edge("the cycle has all indices but 0", ints(1, 2, 3, 4, 5, 1));
        suite.edge("a second cycle that index 0 never reaches", ints(3, 2, 1, 4, 3));
        suite.edge(
                "the same number 256 times",
                IntStream.range(0, 257).map(i -> i == 0 ? 1 : 9).toArray());
        suite.random("few numbers", 60, r -> numbers(r, r.between(2, 8), 8));
        suite.random("exactly twice", 20, r -> numbers(r, r.between(10, 50), 2));
        suite.random("many times", 20, r -> numbers(r, r.between(10, 50), 50));
        suite.random("a few times among many", 30, r -> numbers(r, r.between(65, 300), 4));
        suite.scale("a long path into a long cycle", doubling(100_000 / 32, 6), Tests::longPath);
        suite.extreme(
                "the same number 65,536 times",
                IntStream.range(0, 65_537).map(i -> i == 0 ? 1 : 9).toArray());
        suite.extreme(
                "a long ascending array, the largest number three times",
                IntStream.rangeClosed(1, 70_000).map(i -> Math.min(i, 69_998)).toArray());
        suite.extreme(
                "the duplicate needs 18 bits",
                IntStream.rangeClosed(1, (1 << 17) + 1).map(i -> Math.min(i, 1 << 17)).toArray());
    }

    /// One number appears 2 to `copiesMax` times, the others at most once.
    private static Input numbers(Rand r, int length, int copiesMax) {
        int copies = r.between(2, Math.min(copiesMax, length));
        int[] different = r.distinctInts(length - copies + 1, 1, length - 1);
        int[] nums = new int[length];
        for (int i = 0; i < length; i++) {
            nums[i] = different[Math.min(i, different.length - 1)];
        }
        r.shuffle(nums);
        return input(nums);
    }

    /// From index 0, the path visits every index. The duplicate is in the last two elements, so
    /// that a search for pairs takes long.
    private static Input longPath(Rand r, int length) {
        int[] path = r.distinctInts(length - 1, 1, length - 1);
        int middle = path.length / 2;
        move(path, length - 1, path.length - 1);
        move(path, length - 2, middle - 1);
        int[] nums = new int[length];
        nums[0] = path[0];
        for (int i = 1; i < path.length; i++) {
            nums[path[i - 1]] = path[i];
        }
        nums[length - 1] = path[middle];
        return input(nums);
    }

    /// Swaps a value with the one at an index.
    private static void move(int[] values, int value, int index) {
        int from = 0;
        while (values[from] != value) {
            from++;
        }
        values[from] = values[index];
        values[index] = value;
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 2 && nums.length <= LENGTH_MAX,
                "nums has 2 to 200,000 numbers, not " + nums.length);
        requireAll(nums, 1, nums.length - 1, "nums");
        int[] counts = new int[nums.length];
        for (int num : nums) {
            counts[num]++;
        }
        require(
                IntStream.of(counts).filter(count -> count > 1).count() == 1,
                "exactly one number appears more than once");
    }

    static void known(int[] nums) {
        require(nums.length <= 100_001, "What if there are 200,000 numbers?");
    }
}
