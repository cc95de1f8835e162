import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int DAYS_MAX = 200_000;
    private static final int PRICE_MAX = 1_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one day", ints(1));
        suite.edge("equal prices", ints(4, 4, 4));
        suite.edge("rising prices", ints(2, 5, 9));
        suite.edge("falling prices", ints(9, 7, 4));
        suite.edge("the cheaper day is far back", ints(1, 5, 6, 7, 2));
        suite.edge("the same cheaper price twice", ints(2, 2, 5));
        suite.edge("the last cheaper day is neither the lowest nor the highest", ints(1, 8, 4, 9));
        suite.edge("the lowest and highest prices", ints(PRICE_MAX, 1, PRICE_MAX - 1, PRICE_MAX));
        suite.random("a few days", 50, r -> input(r.ints(r.between(2, 9), 1, 6)));
        suite.random("many days", 30, r -> input(r.ints(r.between(10, 100), 1, PRICE_MAX)));
        suite.scale("prices rise and then fall", sizesUpTo(DAYS_MAX), Tests::riseAndFall);
    }

    private static Input riseAndFall(Rand r, int n) {
        int[] prices = new int[n];
        Arrays.setAll(prices, i -> 4 * Math.min(3 * i, n - i) + r.between(1, 4));
        return input(prices);
    }

    static void valid(int[] prices) {
        require(prices.length >= 1 && prices.length <= DAYS_MAX, "there are 1 to 200,000 days");
        requireAll(prices, 1, PRICE_MAX, "prices");
    }
}
