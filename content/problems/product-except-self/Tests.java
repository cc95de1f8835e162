import static onsite.tests.Values.*;

import java.math.BigInteger;
import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 200_000;

    /// With two zeros, the others may have any product. In Python it's exact, however long that
    /// takes.
    private static final int FACTORS_MAX = 1_000;

    private static final int GREATEST = Integer.MAX_VALUE;

    @Override
    public void define(Suite suite) {
        suite.edge("two numbers", ints(3, 8));
        suite.edge("two zeros", ints(0, 0));
        suite.edge("one of two is zero", ints(0, 5));
        suite.edge("ones only", ints(1, 1, 1));
        suite.edge("three numbers", ints(2, 3, 7));
        suite.edge("zero comes first", ints(0, 2, 3, 5));
        suite.edge("zero comes last", ints(2, 3, 5, 0));
        suite.edge("zero lies in the middle", ints(2, 0, 3, 5));
        suite.edge("two zeros among others", ints(2, 0, 3, 0, 5));
        suite.edge("all are zero", ints(0, 0, 0, 0));
        suite.edge("an even number of negative numbers", ints(-2, 3, -5));
        suite.edge("an odd number of negative numbers", ints(-2, -3, -5));
        suite.edge("a negative number and a zero", ints(-4, 0, 2));
        suite.edge("equal numbers", ints(3, 3, 3, 3));
        suite.edge("ones at both ends", ints(1, 6, 7, 1));
        suite.edge("the largest numbers", ints(GREATEST, GREATEST));
        suite.edge("the smallest number and the largest", ints(-GREATEST, GREATEST));
        suite.edge("the largest products", ints(46_340, 46_339, -46_340));
        suite.edge("large numbers, but for two zeros", ints(GREATEST, 0, GREATEST, 0, -GREATEST));
        suite.edge("very many large numbers, but for two zeros", largeThenTwoZeros());
        suite.edge("the product of all is 2³²", ints(65_536, 65_536));
        suite.edge("31 times -2", thenOne(30, -2, -2));
        suite.edge("the largest number among ones", ints(1, -1, GREATEST, 1, -1, -1));
        suite.random("small numbers", 40, r -> input(r.ints(r.between(2, 6), -3, 6)));
        suite.random("without zeros", 20, r -> input(r.ints(r.between(2, 8), 1, 9)));
        suite.random("longer lists", 20, r -> input(fewFactors(r, r.between(20, 60), 30)));
        suite.random("large numbers", 10, r -> input(r.ints(3, -46_340, 46_340)));
        suite.scale("no zero", sizesUpTo(50_000), (r, n) -> input(fewFactors(r, n, 7)));
        suite.scale("one zero", sizesUpTo(50_000), Tests::oneZero);
        suite.extreme("257 zeros", thenOne(257, 0, 5));
        suite.extreme("65,536 zeros", thenOne(65_536, 0, 5));
        suite.extreme("very many ones, then another number", thenOne(140_000, 1, 3));
    }

    /// Ones and minus ones, and up to `twos` twos.
    private static int[] fewFactors(Rand r, int n, int twos) {
        int[] nums = new int[n];
        Arrays.setAll(nums, i -> r.chance(0.5) ? 1 : -1);
        for (int i = 0; i < twos; i++) {
            nums[r.between(0, n - 1)] = 2;
        }
        return nums;
    }

    private static Input oneZero(Rand r, int n) {
        int[] nums = fewFactors(r, n, 20);
        nums[r.between(0, n - 1)] = 0;
        return input(nums);
    }

    /// The product of the large numbers is beyond the range of a double.
    private static int[] largeThenTwoZeros() {
        int[] nums = new int[42];
        Arrays.fill(nums, 0, 40, GREATEST);
        return nums;
    }

    private static int[] thenOne(int n, int value, int last) {
        int[] nums = new int[n + 1];
        Arrays.fill(nums, value);
        nums[n] = last;
        return nums;
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 2 && nums.length <= COUNT_MAX,
                "nums has 2 to 200,000 numbers, not " + nums.length);
        requireAll(nums, -GREATEST, GREATEST, "nums");
        require(
                largestAnswer(nums).bitLength() <= 31,
                "each product of all other numbers lies within ±2,147,483,647");
        require(
                Arrays.stream(nums).filter(value -> Math.abs(value) > 1).count() <= FACTORS_MAX,
                "at most 1,000 elements are other than -1, 0, and 1");
    }

    /// JavaScript multiplies doubles, and 32 factors of 31 bits stay finite.
    static void known(int[] nums) {
        require(
                Arrays.stream(nums).filter(value -> Math.abs(value) > 1).count() <= 32,
                "What if an intermediate product exceeds the range of a double?");
        require(nums.length <= 100_000, "What if there are 200,000 numbers?");
        require(allBetween(nums, -30, 30), "What if the values go up to two billion?");
    }

    /// The absolute value of the largest one: without the number closest to 0. Stops early when it
    /// is too large.
    private static BigInteger largestAnswer(int[] nums) {
        long[] sizes = Arrays.stream(nums).asLongStream().map(Math::abs).sorted().toArray();
        BigInteger product = BigInteger.ONE;
        for (int i = 1; i < sizes.length && product.bitLength() <= 31; i++) {
            if (sizes[i] == 0) {
                return BigInteger.ZERO;
            }
            product = product.multiply(BigInteger.valueOf(sizes[i]));
        }
        return product;
    }
}
