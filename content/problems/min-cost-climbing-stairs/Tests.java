import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int STAIRS_MAX = 100_000;
    private static final int COST_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("two stairs, the first is cheaper", ints(2, 5));
        suite.edge("two stairs, the first is free", ints(0, 5));
        suite.edge("three stairs, the middle is the cheapest", ints(5, 1, 5));
        suite.edge("three stairs, the middle is the most expensive", ints(1, 5, 1));
        suite.edge("the last stair is free", ints(5, 9, 0));
        suite.edge("all stairs are free", ints(0, 0, 0, 0));
        suite.edge("equal costs, even number of stairs", ints(3, 3, 3, 3));
        suite.edge("equal costs, odd number of stairs", ints(3, 3, 3, 3, 3));
        suite.edge("a cheap stair leads to an expensive one", ints(2, 1, 9, 9, 1, 1));
        suite.edge("two expensive stairs in a row", ints(1, 1, 9, 9, 1, 1));
        suite.edge("two single stairs are cheaper than one double", ints(9, 1, 1, 9, 1));
        suite.edge("ascending", ints(1, 2, 3, 4, 5, 6));
        suite.edge("descending", ints(6, 5, 4, 3, 2, 1));
        suite.edge("the highest costs", ints(COST_MAX, COST_MAX, COST_MAX));
        suite.random("small costs", 60, r -> input(r.ints(r.between(2, 10), 0, 6)));
        suite.random("any costs", 30, r -> input(r.ints(r.between(5, 18), 0, COST_MAX)));
        suite.random("nearly equal costs", 30, r -> input(r.ints(r.between(10, 20), 994, 999)));
        suite.scale(
                "many stairs",
                including(1_000, doubling(STAIRS_MAX / 16, 5)),
                (r, n) -> input(r.ints(n, 0, 999)));
        suite.extreme(
                "the most stairs, all expensive", Rand.seeded(1).ints(STAIRS_MAX, 999, COST_MAX));
        suite.extreme("1,000 stairs, all expensive", Rand.seeded(1).ints(1_000, 998, 999));
    }

    static void valid(int[] cost) {
        require(
                cost.length >= 2 && cost.length <= STAIRS_MAX,
                "cost has 2 to 100,000 numbers, not " + cost.length);
        requireAll(cost, 0, COST_MAX, "cost");
    }

    static void known(int[] cost) {
        require(
                cost.length <= 1_000 && allBetween(cost, 0, 999),
                "What if there are 100,000 steps, and each costs up to 1,000?");
    }
}
