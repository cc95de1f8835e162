import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int PLAYERS_MAX = 100_000;
    private static final int RATING_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("two players", ints(8, 3), 2);
        suite.edge("everyone plays", ints(5, 1, 9, 4), 4);
        suite.edge("the lowest ratings are closest", ints(2, 30, 1, 10), 2);
        suite.edge("the highest ratings are closest", ints(30, 1, 31, 10), 2);
        suite.edge("the middle ratings are closest", ints(11, 1, 12, 40, 10), 3);
        suite.edge("equal ratings", ints(4, 9, 4, 1, 4), 3);
        suite.edge("the closest pair isn't in the group", ints(1, 1, 20, 23, 26), 3);
        suite.edge("the order as text differs", ints(100, 9, 10, 20), 2);
        suite.edge("the largest spread", ints(RATING_MAX, 0), 2);
        suite.random("a few players", 50, r -> players(r, r.between(2, 8), 20));
        suite.random("many players", 30, r -> players(r, r.between(10, 40), RATING_MAX));
        suite.scale(
                "half of the players",
                sizesUpTo(PLAYERS_MAX),
                (r, n) -> input(r.ints(n, 0, RATING_MAX), Math.max(2, n / 2)));
    }

    private static Input players(Rand r, int n, int highest) {
        return input(r.ints(n, 0, highest), r.between(2, n));
    }

    static void valid(int[] ratings, int k) {
        require(ratings.length <= PLAYERS_MAX, "there are at most 100,000 players");
        requireAll(ratings, 0, RATING_MAX, "ratings");
        require(k >= 2 && k <= ratings.length, "k is between 2 and ratings.length, not " + k);
    }
}
