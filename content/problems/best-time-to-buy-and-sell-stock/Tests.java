import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int DAYS_MAX = 100_000;
    private static final int PRICE_MAX = 1_000_000_000;
    private static final int KNOWN_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one day", ints(5));
        suite.edge("two days, the price rises", ints(2, 7));
        suite.edge("two days, the price falls", ints(7, 2));
        suite.edge("the price never changes", ints(4, 4, 4));
        suite.edge("the price rises every day", ints(1, 3, 4, 8));
        suite.edge("the price falls every day", ints(8, 4, 3, 1));
        suite.edge("a profit of 1", ints(9, 5, 6, 3));
        suite.edge("the highest price comes before the lowest", ints(4, 9, 1, 5));
        suite.edge("the lowest price comes last", ints(3, 8, 6, 1));
        suite.edge("the highest price comes first", ints(9, 2, 5, 4));
        suite.edge("a smaller rise after the lowest price", ints(6, 12, 2, 7));
        suite.edge("a larger rise after the lowest price", ints(6, 10, 2, 9));
        suite.edge("two equal profits", ints(1, 5, 2, 6));
        suite.edge("several rises that add up to more than one trade", ints(1, 4, 2, 5, 3, 6));
        suite.edge("the best sale isn't the next rise", ints(3, 5, 4, 8, 7));
        suite.edge("a price of 0", ints(3, 0, 2));
        suite.edge("from the lowest to the highest possible price", ints(0, PRICE_MAX));
        suite.edge("from the highest to the lowest possible price", ints(PRICE_MAX, 0));
        suite.edge("from 0 to 10,000", ints(KNOWN_MAX, 0, KNOWN_MAX));
        suite.random("few days", 50, r -> input(r.ints(r.between(1, 8), 0, 12)));
        suite.random("more days", 20, r -> input(r.ints(r.between(20, 60), 0, 1_000)));
        suite.random("high prices", 10, r -> input(r.ints(r.between(2, 12), 0, PRICE_MAX)));
        suite.random("a falling trend with small rises", 40, Tests::trend);
        suite.scale("any prices", sizesUpTo(DAYS_MAX), (r, n) -> input(r.ints(n, 0, KNOWN_MAX)));
        suite.scale("falling prices", sizesUpTo(DAYS_MAX), Tests::falling);
        suite.extreme(
                "buy on the first of 100,000 days, sell on the last", framed(DAYS_MAX, 1, 2, 3));
    }

    private static Input falling(Rand r, int n) {
        int[] prices = new int[n];
        Arrays.setAll(prices, day -> (int) ((KNOWN_MAX - 1L) * (n - day) / n) + r.between(0, 1));
        return input(prices);
    }

    /// All values are equal, except for the first and the last one.
    private static int[] framed(int n, int first, int between, int last) {
        int[] values = new int[n];
        Arrays.fill(values, between);
        values[0] = first;
        values[n - 1] = last;
        return values;
    }

    /// The best trade is seldom near the highest or the lowest prices.
    private static Input trend(Rand r) {
        int[] prices = new int[r.between(25, 80)];
        Arrays.setAll(prices, day -> 9_000 - 20 * day + r.between(0, 60));
        return input(prices);
    }

    static void valid(int[] prices) {
        require(
                prices.length >= 1 && prices.length <= DAYS_MAX,
                "prices has 1 to 100,000 numbers, not " + prices.length);
        requireAll(prices, 0, PRICE_MAX, "prices");
    }

    static void known(int[] prices) {
        require(
                Arrays.stream(prices).allMatch(price -> price <= KNOWN_MAX),
                "What if the prices go up to a billion?");
    }
}
