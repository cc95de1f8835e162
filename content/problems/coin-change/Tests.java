import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

/// Scale tests keep ten coins and vary the amount: n is coins times amount.
public final class Tests implements TestSuite {
    private static final int COINS_MAX = 10;
    private static final int AMOUNT_MAX = 150_000;

    @Override
    public void define(Suite suite) {
        suite.edge("the amount is 0", ints(2, 5), 0);
        suite.edge("the amount is 0 and there is a coin of 1", ints(1), 0);
        suite.edge("one coin of exactly the amount", ints(7), 7);
        suite.edge("the only coin is one too large", ints(8), 7);
        suite.edge("the only coin is one too small", ints(6), 7);
        suite.edge("a coin that 16 bits can't hold", ints(70_000), 140_000);
        suite.edge("coins of 1 only", ints(1), 9);
        suite.edge("a multiple of the only coin", ints(4), 12);
        suite.edge("the largest coin first needs more coins", ints(1, 3, 4), 6);
        suite.edge("the largest coin first reaches no end", ints(6, 4), 8);
        suite.edge("the largest coin must be left out", ints(9, 6, 1), 12);
        suite.edge("coins listed from large to small", ints(10, 5, 2, 1), 18);
        suite.edge("coins in no order", ints(5, 25, 1, 10), 63);
        suite.edge("the largest unpayable amount of two coins", ints(5, 7), 23);
        suite.edge("one above the largest unpayable amount", ints(5, 7), 24);
        suite.edge("all coins are even, the amount is odd", ints(2, 4, 8), 13);
        suite.edge("the amount is 1 and there is a coin of 1", ints(3, 1), 1);
        suite.edge("the amount is 1 and there is no coin of 1", ints(2, 3), 1);
        suite.edge("the most valuable coin there can be", ints(Integer.MAX_VALUE, 3), 6);
        suite.edge(
                "only the most valuable coins", ints(Integer.MAX_VALUE, Integer.MAX_VALUE - 1), 5);
        suite.edge("as many coins as the amount", ints(1), 5_000);
        suite.edge("a large amount without the largest coin", ints(997, 1_000), 150 * 997);
        suite.edge("10,000 coins of 1", ints(1), 10_000);
        suite.edge("one coin of the largest amount", ints(9_999, 10_000, 10_001), 10_000);
        suite.edge("98 of the largest coin fit, but none is used", ints(100, 101), 9_900);
        suite.edge("the largest unpayable amount of two large coins", ints(100, 101), 9_899);
        suite.edge("only the smallest of ten coins is used", tenFrom(1_000), 9_000);
        suite.random("small coins", 60, r -> till(r, r.between(1, 4), 1, 9, 25));
        suite.random("no coin of 1", 20, r -> till(r, r.between(2, 4), 3, 14, 40));
        suite.random("more coins", 20, r -> till(r, r.between(5, 10), 2, 30, 50));
        suite.random("larger amounts", 40, r -> till(r, 5, 1, 100, 300));
        suite.random(
                "large coins and large amounts",
                30,
                r -> till(r, r.between(4, 6), 200, 1_500, 10_000));
        suite.scale(
                "no number of coins fits", doubling(COINS_MAX * AMOUNT_MAX / 16, 5), Tests::gap);
        suite.scale("ten coins", doubling(COINS_MAX * AMOUNT_MAX / 16, 5), Tests::large);
        suite.extreme(
                "one odd coin is too large to help", ints(20, 22, 24, 26, 28, 30, 9_997), 9_999);
    }

    private static Input till(Rand r, int kinds, int low, int high, int amountMax) {
        return input(r.distinctInts(kinds, low, high), r.between(0, amountMax));
    }

    /// With 30 coins you can't reach the amount, and 31 are too many.
    private static Input gap(Rand r, int n) {
        int amount = n / COINS_MAX;
        return input(r.distinctInts(COINS_MAX, amount / 31 + 1, (amount - 1) / 30), amount);
    }

    private static Input large(Rand r, int n) {
        return input(r.distinctInts(COINS_MAX, 50, 500), n / COINS_MAX);
    }

    private static int[] tenFrom(int smallest) {
        return IntStream.range(smallest, smallest + COINS_MAX).toArray();
    }

    static void valid(int[] coins, int amount) {
        require(
                coins.length >= 1 && coins.length <= COINS_MAX,
                "there are 1 to 10 coins, not " + coins.length);
        requireAll(coins, 1, Integer.MAX_VALUE, "coins");
        require(
                Arrays.stream(coins).distinct().count() == coins.length,
                "the coins differ in value");
        require(
                amount >= 0 && amount <= AMOUNT_MAX,
                "amount lies between 0 and 150,000, not " + amount);
    }

    static void known(int[] coins, int amount) {
        require(amount <= 10_000, "What if the amount is 150,000?");
    }
}
