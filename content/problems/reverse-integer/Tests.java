import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("zero", 0);
        suite.edge("one digit", -7);
        suite.edge("trailing zeros", 1_000_000_000);
        suite.edge("zeros in the middle", 90_010);
        suite.edge("the largest integer", Integer.MAX_VALUE);
        suite.edge("the smallest integer", Integer.MIN_VALUE);
        suite.edge("the result just fits", 1_463_847_412);
        suite.edge("the negative result just fits", -1_463_847_412);
        suite.edge("the result is just too large", 1_563_847_412);
        suite.edge("the result is just too small", -1_563_847_412);
        suite.edge("the result fits only without a sign", 1_000_000_003);
        suite.edge("an overflow that keeps the sign", 1_000_000_005);
        suite.edge("the largest palindrome", 2_147_447_412);
        suite.edge("the smallest palindrome", -2_147_447_412);
        suite.edge("nine nines", 999_999_999);
        suite.edge("a large number whose result fits", 2_147_483_641);
        suite.random(
                "many zeros and nines",
                100,
                r ->
                        input(
                                Integer.parseInt(
                                        r.pick("1", "-1") + r.word(r.between(1, 9), "001299"))));
        suite.random("short numbers", 30, r -> input(r.between(-20_000, 20_000)));
        suite.random(
                "ten digits",
                50,
                r -> input(r.pick(-1, 1) * r.between(1_000_000_000, Integer.MAX_VALUE)));
        suite.random("the result starts like the largest integer", 60, Tests::nearLimit);
        suite.random(
                "ten digits, the last one small",
                30,
                r ->
                        input(
                                r.pick(-1, 1)
                                        * (10 * r.between(100_000_000, 214_748_364)
                                                + r.between(0, 2))));
        suite.scale(
                "large numbers",
                ints(125_000_001, 250_000_001, 500_000_001, 1_000_000_001, 2_000_000_001),
                (r, n) -> input(n));
    }

    private static Input nearLimit(Rand r) {
        int power = (int) Math.pow(10, r.between(1, 8));
        int start = r.between(1_000_000_000, 2_000_000_000) / power * power;
        return input(r.pick(-1, 1) * (start + 1_463_847_412 % power));
    }

    static void valid(int x) {
        // Every 32-bit integer is allowed.
    }
}
