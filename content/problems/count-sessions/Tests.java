import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int CLICKS_MAX = 100_000;
    private static final int TIME_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one click", ints(7), 1);
        suite.edge("a pause of exactly the timeout", ints(0, 5), 5);
        suite.edge("a pause that's one second longer", ints(0, 6), 5);
        suite.edge("the later click comes first", ints(6, 0), 5);
        suite.edge("clicks at the same time", ints(3, 3, 3), 1);
        suite.edge("a session lasts longer than the timeout", ints(1, 3, 5, 7), 2);
        suite.edge("the last entry fills the pause", ints(0, 8, 4), 4);
        suite.edge("the order as text differs", ints(100, 9, 10, 20), 5);
        suite.edge("the longest timeout", ints(TIME_MAX, 0), TIME_MAX);
        suite.edge("the longest pause", ints(TIME_MAX, 0), TIME_MAX - 1);
        suite.random(
                "a few clicks", 50, r -> input(r.ints(r.between(2, 8), 0, 20), r.between(1, 5)));
        suite.random(
                "many clicks",
                30,
                r -> input(r.ints(r.between(20, 100), 0, 2_000), r.between(1, 60)));
        suite.scale(
                "many short sessions",
                sizesUpTo(CLICKS_MAX),
                (r, n) -> input(r.ints(n, 0, TIME_MAX), TIME_MAX / n / 2));
    }

    static void valid(int[] times, int timeout) {
        require(times.length >= 1 && times.length <= CLICKS_MAX, "there are 1 to 100,000 clicks");
        requireAll(times, 0, TIME_MAX, "times");
        require(timeout >= 1 && timeout <= TIME_MAX, "timeout is between 1 and 1,000,000,000");
    }
}
