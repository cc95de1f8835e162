import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one balloon", ints(9));
        suite.edge("a single zero", ints(0));
        suite.edge("only ones", ints(1, 1, 1));
        suite.edge("the smallest isn't first", ints(2, 3, 4));
        suite.edge("zeros between large numbers", ints(100, 0, 100, 0, 100));
        suite.edge("a peak in the middle", ints(2, 9, 80, 7, 3));
        suite.edge("equal numbers between smaller ones", ints(2, 7, 7, 1, 7, 7, 7, 3));
        suite.random("small numbers", 40, r -> input(r.ints(r.between(1, 6), 0, 6)));
        suite.random("any numbers", 30, r -> input(r.ints(r.between(3, 7), 0, 100)));
        suite.random("tiny and large numbers", 30, r -> mixed(r, r.between(5, 7)));
        suite.scale("a long row", ints(25, 50, 100, 200), (r, n) -> input(r.ints(n, 1, 100)));
        suite.extreme("large numbers only", Rand.seeded(1).ints(100, 99, 100));
        suite.extreme("forty zeros", new int[40]);
        suite.extreme(
                "a long valley",
                IntStream.range(0, 31).map(i -> 6 * Math.abs(i - 14) + 2).toArray());
        suite.extreme(
                "a long hill",
                IntStream.range(0, 31).map(i -> 99 - 6 * Math.abs(i - 14)).toArray());
        suite.extreme("a long row of zeros, ones and twos", Rand.seeded(2).ints(40, 0, 2));
        suite.extreme("a long row of tiny and large numbers", mixed(Rand.seeded(3), 40));
    }

    private static Input mixed(Rand r, int n) {
        return input(IntStream.range(0, n).map(i -> r.pick(0, 1, 1, 2, 3, 50, 99, 100)).toArray());
    }

    static void valid(int[] nums) {
        require(nums.length >= 1 && nums.length <= 300, "nums has 1 to 300 elements");
        requireAll(nums, 0, 100, "nums");
    }
}
