import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("zero", 0L);
        suite.edge("one, the power with exponent 0", 1L);
        suite.edge("two", 2L);
        suite.edge("three", 3L);
        suite.edge("four", 4L);
        suite.edge("five", 5L);
        suite.edge("six is even but has an odd divisor", 6L);
        suite.edge("fourteen has an odd divisor above its root", 14L);
        suite.edge("minus one", -1L);
        suite.edge("minus two", -2L);
        suite.edge("a negative number whose absolute value is a power of two", -1024L);
        suite.edge("2 to the power of 29, whose natural logarithm rounds badly", 1L << 29);
        suite.edge("the largest power in a 32-bit int", 1L << 30);
        suite.edge("one below that power", (1L << 30) - 1);
        suite.edge("one above that power", (1L << 30) + 1);
        suite.edge("the smallest 32-bit int", (long) Integer.MIN_VALUE);
        suite.edge("2 to the power of 31, beyond a 32-bit int", 1L << 31);
        suite.edge("one below 2 to the power of 31", (1L << 31) - 1);
        suite.edge("2 to the power of 32: its lower 32 bits are 0", 1L << 32);
        suite.edge("its lower 32 bits are a power of two, and more is set", (1L << 40) + 16);
        suite.edge("3 times 2 to the power of 32: its lower 32 bits are 0", 3L << 32);
        suite.edge("one above 2 to the power of 53, beyond exact doubles", (1L << 53) + 1);
        suite.edge("the largest power", 1L << 62);
        suite.edge("one below the largest power", (1L << 62) - 1);
        suite.edge("one above the largest power", (1L << 62) + 1);
        suite.edge("the largest number", Long.MAX_VALUE);
        suite.edge("the smallest number, with only the sign bit set", Long.MIN_VALUE);
        suite.edge("one above the smallest number", Long.MIN_VALUE + 1);
        for (int exponent = 3; exponent <= 28; exponent++) {
            suite.edge("the power with exponent " + exponent, 1L << exponent);
        }
        for (int exponent = 3; exponent <= 29; exponent++) {
            long power = 1L << exponent;
            suite.edge("one below " + power, power - 1);
            suite.edge("one above " + power, power + 1);
            suite.edge("two below " + power, power - 2);
            suite.edge("two above " + power, power + 2);
            suite.edge("three times " + power, 3 * power);
            suite.edge("minus " + power, -power);
        }
        suite.random("small numbers", 20, r -> input((long) r.between(-5, 40)));
        suite.random("powers", 20, r -> input(1L << r.between(0, 62)));
        suite.random(
                "two set bits", 20, r -> input(1L << r.between(0, 62) | 1L << r.between(0, 63)));
        suite.random(
                "two of 31 bits", 20, r -> input(1L << r.between(0, 30) | 1L << r.between(0, 30)));
        suite.random("any number", 20, r -> input(r.nextLong()));
        suite.random(
                "close to a power",
                30,
                r -> input((1L << r.between(4, 30)) + r.pick(-2, -1, 1, 10)));
        suite.scale("powers of two by exponent", doubling(2, 5), (r, n) -> input(1L << n));
    }

    /// Every 64-bit number is valid.
    static void valid(long n) {}

    static void known(long n) {
        require(n == (int) n, "What if n has 64 bits?");
    }
}
