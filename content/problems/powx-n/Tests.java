import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("the exponent is 0", 7.5, 0);
        suite.edge("a negative base and the exponent 0", -7.5, 0);
        suite.edge("the exponent is 1", 99.5, 1);
        suite.edge("the exponent is -1", 8.0, -1);
        suite.edge("the base is 0", 0.0, 3);
        suite.edge("a negative base and an even exponent", -3.0, 4);
        suite.edge("a negative base and a negative, odd exponent", -2.0, -3);
        suite.edge("a small base and a negative exponent", 0.25, -5);
        suite.edge("the largest result", 10.0, 4);
        suite.edge("a result close to 0", 0.5, 200);
        suite.edge("the positive power is too large for a double", 50.0, -400);
        suite.edge("a tiny base and the exponent -1", 0.000125, -1);
        suite.edge("a tiny base and the exponent 0", 1e-20, 0);
        suite.extreme("1 with the largest exponent", 1.0, Integer.MAX_VALUE);
        suite.extreme("1 with the smallest exponent", 1.0, Integer.MIN_VALUE);
        suite.extreme("-1 with the largest exponent", -1.0, Integer.MAX_VALUE);
        suite.extreme("-1 with the smallest exponent", -1.0, Integer.MIN_VALUE);
        suite.extreme("-1 with a huge negative, odd exponent", -1.0, -Integer.MAX_VALUE);
        suite.extreme("0 with the largest exponent", 0.0, Integer.MAX_VALUE);
        suite.extreme("2 with the smallest exponent", 2.0, Integer.MIN_VALUE);
        suite.extreme("a fraction with the largest exponent", 0.5, Integer.MAX_VALUE);
        suite.extreme("almost 1 with the smallest exponent", 1.0000000005, Integer.MIN_VALUE);
        suite.extreme("almost -1 with the smallest exponent", -1.0000000005, Integer.MIN_VALUE);
        suite.extreme("almost -1 with the largest exponent", -1.000000001, Integer.MAX_VALUE);
        suite.extreme("just below 1 with the largest exponent", 0.999999999, Integer.MAX_VALUE);
        suite.extreme("just below 1 with the smallest exponent", 0.999999996, Integer.MIN_VALUE);
        suite.extreme("a base that differs from 1 in the 13th decimal", 1 + 5e-13, 2_000_000_001);
        suite.extreme("just above -1 with a huge negative exponent", -0.9999999, -16_777_217);
        suite.extreme("a base near 1 with a large result", 1.00001, 900_001);
        suite.random("small exponents", 60, r -> power(r, r.pick(-1, 1) * r.between(2, 12)));
        suite.random("larger exponents", 40, r -> power(r, r.pick(-1, 1) * r.between(13, 3_000)));
        suite.scale(
                "a base close to 1",
                ints(2_000, 60_000, 2_000_000, 60_000_000, 2_000_000_000),
                (r, n) -> input(1 + 2.0 / n, n));
    }

    /// Picks a base whose power is large enough to check.
    private static Input power(Rand r, int n) {
        double base = Math.exp((12 * r.unit() - 4) / n);
        return input(r.pick(-1, 1) * Math.round(base * 1e5) / 1e5, n);
    }

    static void valid(double x, int n) {
        require(Math.abs(x) < 100, "x is greater than -100 and less than 100, not " + x);
        require(x != 0 || n > 0, "n is positive if x is 0");
        require(Math.abs(Math.pow(x, n)) <= 10_000, "the result is between -10,000 and 10,000");
    }
}
