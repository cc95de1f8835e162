import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NUMBER_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("both are 0", 0, 0);
        suite.edge("the first is 0", 0, 9);
        suite.edge("the second is 0", 9, 0);
        suite.edge("no carry", 5, 10);
        suite.edge("one carry", 1, 1);
        suite.edge("a carry that produces another one", 3, 1);
        suite.edge("a carry goes through all the bits", (1 << 29) - 1, 1);
        suite.edge("equal numbers", 21, 21);
        suite.edge("two negative numbers", -3, -4);
        suite.edge("a negative and a positive number, the sum is negative", -9, 4);
        suite.edge("a positive and a negative number, the sum is negative", 4, -9);
        suite.edge("a positive and a negative number, the sum is positive", 9, -4);
        suite.edge("the sum is 0", -1, 1);
        suite.edge("the sum is -1", -8, 7);
        suite.edge("minus one twice", -1, -1);
        suite.edge("the largest sum", NUMBER_MAX, NUMBER_MAX);
        suite.edge("the smallest sum", -NUMBER_MAX, -NUMBER_MAX);
        suite.edge("the largest and the smallest number", NUMBER_MAX, -NUMBER_MAX);
        suite.random("small numbers", 40, r -> input(r.between(-20, 20), r.between(-20, 20)));
        suite.random(
                "any numbers",
                40,
                r -> input(r.between(-NUMBER_MAX, NUMBER_MAX), r.between(-NUMBER_MAX, NUMBER_MAX)));
        suite.random("numbers next to powers of two", 40, r -> input(nearPower(r), nearPower(r)));
        suite.scale(
                "a carry through more and more bits",
                doubling(1, 5),
                (r, n) -> input((1 << n) - 1, 1));
        suite.random(
                "numbers up to 1,000",
                60,
                r -> input(r.between(-1_000, 1_000), r.between(-1_000, 1_000)));
        suite.edge("1,000 twice", 1_000, 1_000);
        suite.edge("-1,000 twice", -1_000, -1_000);
    }

    private static int nearPower(Rand r) {
        return r.pick(-1, 1) * (1 << r.pick(7, 8, 15, 16, 24, 28, 29)) + r.between(-1, 1);
    }

    static void valid(int a, int b) {
        requireAll(ints(a, b), -NUMBER_MAX, NUMBER_MAX, "the input");
    }

    static void known(int a, int b) {
        require(allBetween(ints(a, b), -1_000, 1_000), "What if the numbers go up to a billion?");
    }
}
