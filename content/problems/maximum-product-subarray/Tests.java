import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 100_000;

    /// This many numbers of 2 or -2 keep every product within 32 bits.
    private static final int TWOS_MAX = 30;

    @Override
    public void define(Suite suite) {
        suite.edge("a single positive number", ints(7));
        suite.edge("a single zero", ints(0));
        suite.edge("a negative number and a zero", ints(-3, 0));
        suite.edge("a zero and a negative number", ints(0, -3));
        suite.edge("two negative numbers", ints(-3, -4));
        suite.edge("a positive and a negative number", ints(3, -4));
        suite.edge("three negative numbers, the first is dropped", ints(-2, -3, -4));
        suite.edge("three negative numbers, the last is dropped", ints(-4, -3, -2));
        suite.edge("everything before the only negative number", ints(5, 4, -1, 3, 2));
        suite.edge("everything after the only negative number", ints(2, 3, -1, 4, 5));
        suite.edge("an even number of negative numbers", ints(2, -3, 4, -5));
        suite.edge("a zero between two good parts", ints(2, 3, 0, 4, 2));
        suite.edge("a zero separates two negative numbers", ints(-5, 0, -6));
        suite.edge("negative numbers on both sides of a zero", ints(-2, -3, 0, -4, -5, -1));
        suite.edge("ones and a single -1", ints(1, 1, -1, 1, 1));
        suite.edge("the smallest product becomes the largest twice", ints(-1, 2, -3, 4, -5, 6, -7));
        suite.edge("large products", ints(10, 10, 10, -10, 10, 10, 10, -10, 10));
        suite.edge("a large odd product", ints(9, 9, 9, 9, 9, 9, 9, 9, 9, 5));
        suite.edge("a product just below 2^31", ints(-10, 10, 10, 10, 5, 5, 5, 5, 7, 7, -7));
        suite.edge(
                "two large products that almost tie",
                ints(9, 9, 9, 6, 10, 10, 10, 0, 5, 5, 5, 5, 7, 10, 10, 10));
        suite.random("small numbers", 60, r -> input(r.ints(r.between(1, 10), -3, 3)));
        suite.random("no zeros", 30, Tests::withoutZeros);
        suite.random("all numbers", 30, r -> input(r.ints(r.between(2, 9), -10, 10)));
        suite.random("long runs of ones between other numbers", 40, Tests::sparse);
        suite.scale("mostly ones", including(20_000, sizesUpTo(LENGTH_MAX)), Tests::mostlyOnes);
        suite.extreme("two negative numbers at the ends of 100,000", farApart(LENGTH_MAX, 1));
        suite.extreme("only zeros between two negative numbers", farApart(LENGTH_MAX, 0));
        suite.extreme("two negative numbers at the ends of 20,000", farApart(20_000, 1));
        suite.extreme("19,998 zeros between two negative numbers", farApart(20_000, 0));
    }

    private static Input withoutZeros(Rand r) {
        int[] nums = new int[r.between(2, 12)];
        for (int i = 0; i < nums.length; i++) {
            nums[i] = r.pick(-3, -2, -1, 1, 2, 3);
        }
        return input(nums);
    }

    private static Input mostlyOnes(Rand r, int n) {
        int[] nums = new int[n];
        for (int i = 0; i < n; i++) {
            nums[i] = r.pick(-1, 1);
        }
        for (int count = 0; count < TWOS_MAX; count++) {
            nums[r.between(0, n - 1)] = r.pick(-2, 2);
        }
        return input(nums);
    }

    private static Input sparse(Rand r) {
        int[] nums = r.ints(r.between(20, 150), 1, 1);
        for (int count = 0; count < 9; count++) {
            nums[r.between(0, nums.length - 1)] = r.pick(-7, -3, -2, -1, -1, 0, 2, 5);
        }
        return input(nums);
    }

    private static int[] farApart(int n, int between) {
        int[] nums = new int[n];
        for (int i = 0; i < n; i++) {
            nums[i] = i == 0 || i == n - 1 ? -9 : between;
        }
        return nums;
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= LENGTH_MAX,
                "nums has 1 to 100,000 numbers, not " + nums.length);
        requireAll(nums, -10, 10, "nums");
        long product = 1;
        for (int num : nums) {
            product = num == 0 ? 1 : Math.abs(product * num);
            require(
                    product <= Integer.MAX_VALUE,
                    "every product is between -2,147,483,647 and 2,147,483,647");
        }
    }

    static void known(int[] nums) {
        require(nums.length <= 20_000, "What if there are 100,000 numbers?");
    }
}
