import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int ITEMS_MAX = 30;
    private static final int PRICE_MAX = 1_000;
    private static final int BUDGET_MAX = 30_000;
    private static final int BASKETS_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no money", ints(1, 2), 0);
        suite.edge("one item costs exactly the budget", ints(5), 5);
        suite.edge("one item costs slightly too much", ints(5), 4);
        suite.edge("money for the same item twice", ints(1), 3);
        suite.edge("each item fits, but not both", ints(3, 4), 6);
        suite.edge("the expensive item comes first", ints(9, 1, 2), 3);
        suite.edge("two baskets cost the same", ints(1, 2, 3), 3);
        suite.edge("one price has the digits of two others", ints(1, 2, 12), 15);
        suite.edge("everything fits", ints(PRICE_MAX, 1, 999, 40, 7), BUDGET_MAX);
        suite.random(
                "few items",
                50,
                r -> input(r.distinctInts(r.between(1, 6), 1, 9), r.between(0, 20)));
        suite.random(
                "more items",
                25,
                r -> input(r.distinctInts(r.between(7, 10), 1, 40), r.between(10, 70)));
        suite.random(
                "high prices",
                10,
                r -> input(r.distinctInts(8, 1, PRICE_MAX), r.between(500, 3_000)));
        suite.extreme(
                "thirteen items that all fit",
                Rand.seeded(1).distinctInts(13, 1, PRICE_MAX),
                BUDGET_MAX);
        suite.scale("thirty items and a growing budget", doubling(625, 5), Tests::fullStore);
    }

    /// The highest budget that allows at most this many baskets.
    private static Input fullStore(Rand r, int baskets) {
        int[] prices = r.distinctInts(ITEMS_MAX, 100, PRICE_MAX);
        int[] counts = basketsByTotal(prices, BUDGET_MAX);
        int budget = 0;
        int affordable = 1;
        while (affordable + counts[budget + 1] <= baskets) {
            budget++;
            affordable += counts[budget];
        }
        return input(prices, budget);
    }

    /// The number of baskets for each total from 0 to `budget`.
    private static int[] basketsByTotal(int[] prices, int budget) {
        int[] counts = new int[budget + 1];
        counts[0] = 1;
        for (int price : prices) {
            for (int total = budget; total >= price; total--) {
                counts[total] += counts[total - price];
            }
        }
        return counts;
    }

    static void valid(int[] prices, int budget) {
        require(
                prices.length >= 1 && prices.length <= ITEMS_MAX,
                "there are 1 to 30 prices, not " + prices.length);
        requireAll(prices, 1, PRICE_MAX, "prices");
        require(
                Arrays.stream(prices).distinct().count() == prices.length,
                "all prices are distinct");
        require(
                budget >= 0 && budget <= BUDGET_MAX,
                "budget is between 0 and 30,000, not " + budget);
        require(
                Arrays.stream(basketsByTotal(prices, budget)).sum() <= BASKETS_MAX,
                "the answer has at most 10,000 baskets");
    }

    static void check(
            int[] prices, int budget, List<List<Integer>> expected, List<List<Integer>> actual) {
        Set<List<Integer>> affordable = new HashSet<>();
        for (List<Integer> basket : expected) {
            affordable.add(sorted(basket));
        }
        Set<List<Integer>> seen = new HashSet<>();
        for (List<Integer> basket : actual) {
            List<Integer> sorted = sorted(basket);
            require(affordable.contains(sorted), basket + " isn't a basket that you can buy");
            require(seen.add(sorted), "the basket " + basket + " appears twice");
        }
        for (List<Integer> basket : expected) {
            require(seen.contains(sorted(basket)), "the basket " + basket + " is missing");
        }
    }

    private static List<Integer> sorted(List<Integer> basket) {
        return basket.stream().sorted().toList();
    }
}
