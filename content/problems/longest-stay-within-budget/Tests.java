import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NIGHTS_MAX = 200_000;
    private static final int PRICE_MAX = 10_000;
    private static final int BUDGET_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one night costs exactly the budget", ints(5), 5);
        suite.edge("one night costs too much", ints(6), 5);
        suite.edge("no money", ints(1, 1), 0);
        suite.edge("enough for every night", ints(PRICE_MAX, 1, PRICE_MAX), BUDGET_MAX);
        suite.edge("the best stay comes first", ints(1, 1, 1, 3, 3), 3);
        suite.edge("the best stay comes last", ints(3, 3, 1, 1, 1), 3);
        suite.edge("an expensive night splits the cheap ones", ints(1, 1, 9, 1), 4);
        suite.edge("the best stay overlaps the first one", ints(3, 1, 1, 2), 4);
        suite.random(
                "a few nights", 50, r -> input(r.ints(r.between(2, 10), 1, 6), r.between(0, 15)));
        suite.random(
                "many nights",
                30,
                r -> input(r.ints(r.between(20, 150), 1, PRICE_MAX), r.between(1, 150_000)));
        suite.scale(
                "enough for half of the nights",
                sizesUpTo(NIGHTS_MAX),
                (r, n) -> input(r.ints(n, 1, PRICE_MAX), n * 2_500));
    }

    static void valid(int[] prices, int budget) {
        require(prices.length >= 1 && prices.length <= NIGHTS_MAX, "there are 1 to 200,000 nights");
        requireAll(prices, 1, PRICE_MAX, "prices");
        require(budget >= 0 && budget <= BUDGET_MAX, "budget is between 0 and 1,000,000,000");
    }
}
