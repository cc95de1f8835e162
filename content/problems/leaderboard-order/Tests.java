import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int PLAYERS_MAX = 50_000;
    private static final int VALUE_MAX = 1_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one player", ints(0), ints(1));
        suite.edge("points matter more than time", ints(1, 2), ints(1, VALUE_MAX));
        suite.edge("the faster player comes later", ints(5, 5), ints(9, 3));
        suite.edge("the faster player comes first", ints(5, 5), ints(3, 9));
        suite.edge("everyone is tied", ints(4, 4, 4), ints(2, 2, 2));
        suite.edge("places and indices differ", ints(1, 3, 2), ints(1, 1, 1));
        suite.edge("the order as text differs", ints(9, 100, 10, 10), ints(1, 1, 10, 9));
        suite.edge(
                "the largest values",
                ints(VALUE_MAX - 1, VALUE_MAX, 0, VALUE_MAX),
                ints(1, VALUE_MAX, 1, VALUE_MAX - 1));
        suite.random("a few players", 40, r -> players(r, r.between(2, 8), 3));
        suite.random("many ties", 20, r -> players(r, r.between(40, 120), 3));
        suite.random("few ties", 20, r -> players(r, r.between(10, 60), VALUE_MAX));
        suite.scale(
                "different results", sizesUpTo(PLAYERS_MAX), (r, n) -> players(r, n, VALUE_MAX));
        suite.scale(
                "equal points",
                sizesUpTo(PLAYERS_MAX),
                (r, n) -> input(new int[n], r.ints(n, 1, n)));
    }

    private static Input players(Rand r, int n, int highest) {
        return input(r.ints(n, 0, highest), r.ints(n, 1, highest));
    }

    static void valid(int[] points, int[] seconds) {
        require(
                points.length >= 1 && points.length <= PLAYERS_MAX,
                "there are 1 to 50,000 players");
        require(points.length == seconds.length, "points and seconds have the same length");
        requireAll(points, 0, VALUE_MAX, "points");
        requireAll(seconds, 1, VALUE_MAX, "seconds");
    }
}
