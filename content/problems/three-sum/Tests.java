import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 2_500;
    private static final int AMOUNT_MAX = 2_000_000_000;
    private static final int KNOWN_MAX = 100_000;
    private static final int TRIPLES_MAX = 50_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no numbers", ints());
        suite.edge("two numbers", ints(1, -1));
        suite.edge("two zeros", ints(0, 0));
        suite.edge("three zeros", ints(0, 0, 0));
        suite.edge("many zeros", ints(0, 0, 0, 0, 0));
        suite.edge("three numbers that add up to 0", ints(5, -2, -3));
        suite.edge("three numbers that do not", ints(5, -2, -4));
        suite.edge("a number and its negative, but no zero", ints(3, -3, 1));
        suite.edge("a number, its negative and zero", ints(3, 0, -3));
        suite.edge("one zero does not make three", ints(0, 7));
        suite.edge("the smallest number would be needed twice, but is there once", ints(-2, 4, 9));
        suite.edge("the smallest number is needed twice", ints(-2, 4, -2));
        suite.edge("the largest number would be needed twice, but is there once", ints(-8, 4, 1));
        suite.edge("the largest number is needed twice", ints(4, -8, 4));
        suite.edge("only positive numbers", ints(1, 2, 3, 4));
        suite.edge("only negative numbers", ints(-1, -2, -3, -4));
        suite.edge("copies of all three numbers", ints(-1, 0, 1, -1, 0, 1, -1, 0, 1));
        suite.edge("three copies of the middle number", ints(-5, 1, 1, 1, 4));
        suite.edge("three copies of the largest number", ints(-5, 1, 4, 4, 4));
        suite.edge("the smallest number has several pairs", ints(-6, 1, 5, 2, 4, 3));
        suite.edge("two triples share their largest number", ints(-7, -2, -5, -1, 7, -6));
        suite.edge("neighbouring triples", ints(-4, -2, -1, 0, 1, 2, 3, 4));
        suite.edge("the last three numbers", ints(-9, -8, -7, 1, -3, 2));
        suite.edge(
                "the sum in 32 bits is 0, but not the sum",
                ints(AMOUNT_MAX, AMOUNT_MAX, 294_967_296));
        suite.edge(
                "the negative sum in 32 bits is 0, but not the sum",
                ints(-AMOUNT_MAX, -AMOUNT_MAX, -294_967_296));
        suite.edge(
                "the sum of two is above 32 bits",
                ints(-AMOUNT_MAX, 1_500_000_000, 500_000_000, AMOUNT_MAX, 0));
        suite.edge("100,000 and -100,000", ints(KNOWN_MAX, -KNOWN_MAX, 0, -50_000, -50_000));
        suite.edge("one zero does not make three, among others", ints(0, 7, 8));
        suite.edge("two zeros do not make three", ints(0, 7, 0));
        suite.edge("triples that look alike when packed into 32 bits", lookAlikes());
        suite.random("few different numbers", 60, r -> input(r.ints(r.between(0, 10), -4, 4)));
        suite.random("more numbers", 20, r -> input(r.ints(r.between(10, 40), -30, 30)));
        suite.random("large numbers", 10, r -> input(cancelling(r, r.between(2, 10))));
        suite.random("large numbers close to a triple", 20, Tests::close);
        suite.scale("no triples", sizes(), Tests::odd);
        suite.scale("some triples", sizes(), (r, n) -> input(r.ints(n, -40 * n, 40 * n)));
        suite.extreme("lots of triples", IntStream.range(0, 800).map(i -> i % 400 - 200).toArray());
        suite.extreme(
                "256 copies of each of three numbers",
                IntStream.range(0, 768).map(i -> i % 3 - 1).toArray());
    }

    private static int[] sizes() {
        return doubling(150, 5);
    }

    /// Three odd numbers never add up to 0.
    private static Input odd(Rand r, int n) {
        return input(Arrays.stream(r.ints(n, -KNOWN_MAX, KNOWN_MAX - 1)).map(x -> x | 1).toArray());
    }

    /// Some triples that cancel each other out, and as many numbers besides.
    private static int[] cancelling(Rand r, int triples) {
        int[] nums = r.ints(4 * triples, -KNOWN_MAX, KNOWN_MAX);
        for (int i = 0; i < triples; i++) {
            nums[4 * i] /= 2;
            nums[4 * i + 1] /= 2;
            nums[4 * i + 2] = -nums[4 * i] - nums[4 * i + 1];
        }
        r.shuffle(nums);
        return nums;
    }

    /// For usual factors m, a · m + b overflows to the same number for two triples a ≤ b ≤ c.
    private static int[] lookAlikes() {
        return ints(
                -90_000, 30_000, 60_000, -68_525, -24_179, 92_704, -47_050, -2_704, 49_754, 71_229,
                -85_705, 88_409, -45_654);
    }

    private static Input close(Rand r) {
        int[] nums = new int[r.between(8, 30)];
        Arrays.setAll(nums, i -> r.pick(-99_994, -49_997, 0, 49_997, 99_994) + r.between(-6, 6));
        return input(nums);
    }

    static void valid(int[] nums) {
        require(nums.length <= COUNT_MAX, "nums has 0 to 2,500 numbers, not " + nums.length);
        requireAll(nums, -AMOUNT_MAX, AMOUNT_MAX, "nums");
        require(triples(nums) <= TRIPLES_MAX, "the answer has at most 50,000 triples");
    }

    /// How many different triples add up to 0.
    private static int triples(int[] nums) {
        long[] different = Arrays.stream(nums).asLongStream().distinct().sorted().toArray();
        int triples = 0;
        for (int i = 0; i < different.length; i++) {
            int high = different.length - 1;
            for (int low = i + 1; low < high; low++) {
                while (low < high && different[i] + different[low] + different[high] > 0) {
                    high--;
                }
                if (low < high && different[i] + different[low] + different[high] == 0) {
                    triples++;
                }
            }
        }
        return triples + doubled(nums, different);
    }

    /// How many different triples hold a number twice, or 0 three times.
    private static int doubled(int[] nums, long[] different) {
        int[] sorted = nums.clone();
        Arrays.sort(sorted);
        int doubled = 0;
        for (int i = 0; i < sorted.length; i++) {
            boolean second = i >= 1 && sorted[i] == sorted[i - 1];
            boolean third = second && i >= 2 && sorted[i] == sorted[i - 2];
            if (sorted[i] == 0) {
                doubled += third && !(i >= 3 && sorted[i - 3] == 0) ? 1 : 0;
            } else if (second && !third && Arrays.binarySearch(different, -2L * sorted[i]) >= 0) {
                doubled++;
            }
        }
        return doubled;
    }

    static void known(int[] nums) {
        require(nums.length >= 3, "What if there are fewer than three numbers?");
        require(
                Arrays.stream(nums).allMatch(value -> Math.abs((long) value) <= KNOWN_MAX),
                "What if the sum of three numbers can overflow 32 bits?");
    }

    static void check(int[] nums, List<List<Integer>> expected, List<List<Integer>> actual) {
        Set<List<Integer>> missing = new HashSet<>();
        for (List<Integer> triple : expected) {
            missing.add(sorted(triple));
        }
        Set<List<Integer>> seen = new HashSet<>();
        for (List<Integer> triple : actual) {
            List<Integer> sorted = sorted(triple);
            require(seen.add(sorted), "the answer contains the triple " + sorted + " twice");
            require(missing.remove(sorted), triple + " isn't a triple of nums that adds up to 0");
        }
        for (List<Integer> triple : expected) {
            require(!missing.contains(sorted(triple)), "the triple " + triple + " is missing");
        }
    }

    private static List<Integer> sorted(List<Integer> triple) {
        return triple.stream().sorted().toList();
    }
}
