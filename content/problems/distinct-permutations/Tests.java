import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one number", ints(0));
        suite.edge("two numbers in descending order", ints(7, 2));
        suite.edge("ascending numbers", ints(1, 2, 3, 4));
        suite.edge("descending numbers", ints(4, 3, 2, 1));
        suite.edge("zero and minus one", ints(0, -1, 1));
        suite.edge("only negative numbers", ints(-3, -8, -1));
        suite.edge("the largest and the smallest number", ints(10, -10, 0));
        suite.edge("two orders with the same digits", ints(1, 0, 10));
        suite.edge("six numbers", ints(5, -2, 9, 0, -7, 3));
        suite.edge("three numbers and their opposites", ints(1, -1, 10, -10, 2, -2));
        suite.edge("six numbers with similar digits", ints(10, 1, 0, -1, -10, 9));
        suite.edge("the six smallest numbers", ints(-5, -6, -7, -8, -9, -10));
        suite.random("any numbers", 30, r -> input(r.distinctInts(r.between(1, 5), -10, 10)));
        suite.scale("more numbers", ints(18, 96, 600, 4_320, 35_280, 322_560), Tests::withAnswerOf);
    }

    /// The shortest input whose answer has at least n numbers.
    private static Input withAnswerOf(Rand r, int n) {
        int length = 1;
        for (long orders = 1; length * orders < n; orders *= length) {
            length++;
        }
        return input(r.distinctInts(length, -10, 10));
    }

    static void valid(int[] nums) {
        require(
                nums.length >= 1 && nums.length <= 8,
                "nums has 1 to 8 numbers, not " + nums.length);
        requireAll(nums, -10, 10, "nums");
        require(Arrays.stream(nums).distinct().count() == nums.length, "all numbers are distinct");
    }

    static void known(int[] nums) {
        require(nums.length <= 6, "What if there are 8 numbers?");
    }
}
