import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int STEPS_MAX = 10_000;
    private static final int TIME_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one step, faster on the first machine", ints(2), ints(5), 4);
        suite.edge("one step, faster on the second machine", ints(5), ints(2), 4);
        suite.edge("moves are free", ints(1, 7, 2, 8), ints(6, 3, 9, 4), 0);
        suite.edge("the machines are equally fast", ints(3, 4, 5), ints(3, 4, 5), 1);
        suite.edge("a move to the second machine", ints(1, 9), ints(9, 1), 2);
        suite.edge("a move to the first machine", ints(9, 1), ints(1, 9), 2);
        suite.edge("the slower start wins", ints(1, 9, 9), ints(2, 1, 1), 5);
        suite.edge("small savings pay for a move", ints(1, 3, 3, 3), ints(9, 1, 1, 1), 3);
        suite.edge("moving back costs too much", ints(1, 6, 1), ints(9, 1, 9), 3);
        suite.edge("the longest times", ints(TIME_MAX, 1), ints(1, TIME_MAX), TIME_MAX);
        suite.random("short jobs", 60, r -> job(r, r.between(1, 7), 9));
        suite.random("longer jobs", 50, r -> job(r, r.between(8, 12), TIME_MAX));
        suite.scale("many steps", sizesUpTo(STEPS_MAX), (r, n) -> job(r, n, TIME_MAX));
        int[] slowest = Rand.seeded(1).ints(STEPS_MAX, TIME_MAX, TIME_MAX);
        suite.extreme("the longest job", slowest, slowest, TIME_MAX);
    }

    private static Input job(Rand r, int steps, int timeMax) {
        int moveTime = r.between(0, timeMax / 2);
        return input(r.ints(steps, 1, timeMax), r.ints(steps, 1, timeMax), moveTime);
    }

    static void valid(int[] first, int[] second, int moveTime) {
        require(first.length >= 1 && first.length <= STEPS_MAX, "first has 1 to 10,000 numbers");
        require(second.length == first.length, "first and second have the same length");
        requireAll(first, 1, TIME_MAX, "first");
        requireAll(second, 1, TIME_MAX, "second");
        require(moveTime >= 0 && moveTime <= TIME_MAX, "moveTime is between 0 and 1,000");
    }
}
