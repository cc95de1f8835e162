import static onsite.tests.Values.*;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int DAYS_MAX = 100_000;
    private static final int PRICE_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single day", ints(5));
        suite.edge("two days, the price rises", ints(3, 8));
        suite.edge("two days, the price falls", ints(8, 3));
        suite.edge("the price stays the same", ints(4, 4, 4, 4));
        suite.edge("the price rises every day", ints(1, 2, 4, 7, 9));
        suite.edge("the price falls every day", ints(9, 7, 4, 2, 1));
        suite.edge("one day between two trades", ints(1, 5, 0, 2, 6));
        suite.edge("no day between two trades", ints(1, 5, 2, 6));
        suite.edge("two days between two trades", ints(1, 5, 4, 3, 2, 6));
        suite.edge("it's better to hold through a dip", ints(1, 6, 5, 9));
        suite.edge("it's better to sell early because of the cooldown", ints(1, 7, 8, 0, 9));
        suite.edge("it's better to buy late because of the cooldown", ints(1, 9, 0, 1, 9));
        suite.edge("the price is 0", ints(0, 0, 3, 0, 0, 3));
        suite.edge("up and down", ints(1, 3, 1, 3, 1, 3, 1, 3));
        suite.edge("the largest prices", ints(0, PRICE_MAX, 0, 0, PRICE_MAX));
        suite.random("small prices", 60, r -> input(r.ints(r.between(1, 10), 0, 6)));
        suite.random("any prices", 40, r -> input(r.ints(r.between(4, 14), 0, PRICE_MAX)));
        suite.scale(
                "many days",
                including(5_000, doubling(DAYS_MAX / 16, 5)),
                (r, n) -> input(r.ints(n, 0, PRICE_MAX)));
        suite.extreme("a slow rise with many dips", days(900, i -> i + i % 2 * 2));
        suite.extreme("a slow fall with many peaks", days(900, i -> 900 - i + i % 2 * 3));
        suite.extreme("up and down for 101 days", days(101, i -> i % 2 * (500 + i * i % 17)));
        suite.extreme("a large profit every three days", days(DAYS_MAX, i -> i % 3 == 1 ? 999 : 0));
        suite.extreme("the price rises very slowly", days(70_000, i -> (i + 1) / 7_000));
        suite.extreme("a total profit above a million", days(5_000, i -> i % 3 == 1 ? 999 : 0));
        suite.extreme("the price rises every 500 days", days(5_000, i -> (i + 1) / 500));
    }

    private static int[] days(int n, IntUnaryOperator price) {
        return IntStream.range(0, n).map(price).toArray();
    }

    static void valid(int[] prices) {
        require(
                prices.length >= 1 && prices.length <= DAYS_MAX,
                "prices has 1 to 100,000 numbers, not " + prices.length);
        requireAll(prices, 0, PRICE_MAX, "prices");
    }

    static void known(int[] prices) {
        require(prices.length <= 5_000, "What if there are 100,000 days?");
    }
}
