import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int CURRENCIES_MAX = 128;
    private static final double RATE_MIN = 0.000001;
    private static final double RATE_MAX = 1_000_000;

    /// What a circle gains or loses at least, as the logarithm, for each of its trades.
    private static final double MARGIN = 0.0001;

    @Override
    public void define(Suite suite) {
        suite.edge("a single currency", table(doubles(1)));
        suite.edge("two currencies without trades", table(doubles(1, 0), doubles(0, 1)));
        suite.edge("a trade without a way back", table(doubles(1, 5), doubles(0, 1)));
        suite.edge("there and back loses", table(doubles(1, 2), doubles(0.4, 1)));
        suite.edge("there and back gains", table(doubles(1, 2), doubles(0.6, 1)));
        suite.edge("the smallest gain", table(doubles(1, 1.000101), doubles(1.000101, 1)));
        suite.edge("the smallest loss", table(doubles(1, 0.999899), doubles(0.999899, 1)));
        suite.edge(
                "the largest and the smallest rate",
                table(doubles(1, RATE_MAX, 0), doubles(0, 1, RATE_MIN), doubles(0.9, 0, 1)));
        suite.edge(
                "rates that add up to a gain and multiply to a loss",
                table(doubles(1, 3), doubles(0.3, 1)));
        suite.edge(
                "rates that add up to a loss and multiply to a gain",
                table(
                        doubles(1, 1.1, 0, 0),
                        doubles(0, 1, 1.1, 0),
                        doubles(0, 0, 1, 1.1),
                        doubles(0.76, 0, 0, 1)));
        suite.edge(
                "a circle of three, while there and back always loses",
                table(doubles(1, 0.5, 0.2), doubles(1.9, 1, 0.55), doubles(4, 1.7, 1)));
        suite.edge(
                "the same circle the other way around",
                table(doubles(1, 1.9, 4), doubles(0.5, 1, 1.7), doubles(0.2, 0.55, 1)));
        suite.edge(
                "a circle of three that can't be reached from currency 0",
                table(
                        doubles(1, 0, 0, 0),
                        doubles(0.5, 1, 2, 0),
                        doubles(0, 0, 1, 2),
                        doubles(0, 0.3, 0, 1)));
        suite.edge(
                "a circle of five with a single way around",
                table(
                        doubles(1, 0, 2, 0, 0),
                        doubles(0.9, 1, 0, 0, 0),
                        doubles(0, 0, 1, 0, 0.5),
                        doubles(0, 1.2, 0, 1, 0),
                        doubles(0, 0, 0, 1, 1)));
        suite.edge(
                "the same, and it loses",
                table(
                        doubles(1, 0, 2, 0, 0),
                        doubles(0.9, 1, 0, 0, 0),
                        doubles(0, 0, 1, 0, 0.5),
                        doubles(0, 1.1, 0, 1, 0),
                        doubles(0, 0, 0, 1, 1)));
        suite.edge(
                "a chain of good trades without a way back, from the last currency to the first",
                table(
                        doubles(1, 0, 0, 0),
                        doubles(2, 1, 0, 0),
                        doubles(0, 2, 1, 0),
                        doubles(0, 0, 2, 1)));
        suite.edge(
                "the same from the first currency to the last",
                table(
                        doubles(1, 2, 0, 0),
                        doubles(0, 1, 2, 0),
                        doubles(0, 0, 1, 2),
                        doubles(0, 0, 0, 1)));
        suite.edge(
                "two currencies, and the good trade comes first",
                table(doubles(1, 0), doubles(2, 1)));
        suite.edge(
                "the best rate of each currency leads around a circle that loses",
                table(
                        doubles(1, 3, 2, 0),
                        doubles(0.3, 1, 0, 0.2),
                        doubles(0, 0, 1, 2),
                        doubles(0.4, 0, 0, 1)));
        suite.edge(
                "a gain behind trades that lose",
                table(
                        doubles(1, 0.1, 0, 0),
                        doubles(0, 1, 0.1, 0),
                        doubles(0, 0, 1, 1.2),
                        doubles(0, 0, 0.9, 1)));
        suite.edge(
                "a gain that needs the largest and the smallest rate",
                table(doubles(1, RATE_MIN, 0), doubles(0, 1, RATE_MAX), doubles(2, 0, 1)));
        suite.edge("a chain of the largest rates without a way back", largestInARow(8));
        suite.edge("every trade has the largest rate", largestEverywhere(12));
        suite.random("few trades", 40, r -> anyRates(r, r.between(2, 5), 0.6));
        suite.random("many trades", 30, r -> anyRates(r, r.between(2, 4), 0.2));
        suite.random("markets without a gain", 20, r -> input((Object) market(r, r.between(2, 6))));
        suite.random("markets with one rate raised", 30, r -> raised(r, r.between(2, 6)));
        suite.random(
                "one long cycle in any order", 30, r -> cycle(r, r.between(5, 7), r.chance(0.5)));
        suite.scale(
                "no gain on the longest way", doubling(8, 5), (r, n) -> input((Object) slopes(n)));
        suite.scale("a gain around all currencies", doubling(8, 5), (r, n) -> around(n));
        suite.extreme("each path is a little better than the one before", betterAndBetter(34));
        suite.extreme("a losing cycle through huge amounts", upAndDown(107));
        suite.extreme("a gaining cycle through tiny amounts", downAndUp(121));
        suite.extreme("the smallest gain behind huge amounts", behindLargest(1.000101));
        suite.extreme("the smallest loss behind huge amounts", behindLargest(0.999899));
        suite.extreme("a shuffled cycle of 128 barely gains", cycle(Rand.seeded(1), 128, true));
        suite.extreme("a shuffled cycle of 128 barely loses", cycle(Rand.seeded(1), 128, false));
    }

    private static Input table(double[]... rates) {
        return input((Object) rates);
    }

    private static Input anyRates(Rand r, int n, double missing) {
        while (true) {
            double[][] rates = new double[n][n];
            for (int i = 0; i < n; i++) {
                for (int j = 0; j < n; j++) {
                    double rate = r.pick(30, 40, 50, 70, 80, 90, 95, 105, 110, 125, 200) / 100.0;
                    rates[i][j] = i == j ? 1 : r.chance(missing) ? 0 : rate;
                }
            }
            if (isClear(rates)) {
                return input((Object) rates);
            }
        }
    }

    /// Each currency has a value, and each trade costs up to a few per cent.
    private static double[][] market(Rand r, int n) {
        double[] value = new double[n];
        for (int i = 0; i < n; i++) {
            value[i] = 0.5 + 4 * r.unit();
        }
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            for (int j = 0; j < n; j++) {
                double rate = value[i] / value[j] * (0.998 - 0.03 * r.unit());
                rates[i][j] = i == j ? 1 : rounded(rate);
            }
        }
        return rates;
    }

    private static Input raised(Rand r, int n) {
        while (true) {
            double[][] rates = market(r, n);
            int i = r.between(0, n - 1);
            int j = (i + r.between(1, n - 1)) % n;
            rates[i][j] = rounded(rates[i][j] * (1 + 0.05 * r.unit()));
            if (isClear(rates)) {
                return input((Object) rates);
            }
        }
    }

    /// Every trade costs a tenth, but for those from a currency to the one before it; so the best
    /// way leads down along all of them.
    private static double[][] slopes(int n) {
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            for (int j = 0; j < n; j++) {
                double fee = i == j + 1 ? 0.0002 : 0.1;
                rates[i][j] = i == j ? 1 : rounded(value(i) / value(j) * (1 - fee));
            }
        }
        return rates;
    }

    private static Input around(int n) {
        double[][] rates = slopes(n);
        rates[0][n - 1] = rounded(value(0) / value(n - 1) * Math.exp(0.0005 * n));
        return input((Object) rates);
    }

    private static double value(int currency) {
        return 1 + 0.05 * currency;
    }

    private static double rounded(double rate) {
        return Math.round(rate * 1e6) / 1e6;
    }

    private static boolean isClear(double[][] rates) {
        return gains(rates, MARGIN) || !gains(rates, -MARGIN);
    }

    /// Whether some circle gains more than this for each of its trades.
    private static boolean gains(double[][] rates, double eachTrade) {
        int n = rates.length;
        double[] best = new double[n];
        boolean improved = true;
        for (int pass = 0; pass < n && improved; pass++) {
            improved = false;
            for (int i = 0; i < n; i++) {
                for (int j = 0; j < n; j++) {
                    double through = best[i] + Math.log(rates[i][j]) - eachTrade;
                    if (i != j && through > best[j]) {
                        best[j] = through;
                        improved = true;
                    }
                }
            }
        }
        return improved;
    }

    private static Input largestInARow(int n) {
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            rates[i][i] = 1;
            if (i > 0) {
                rates[i - 1][i] = RATE_MAX;
            }
        }
        return table(rates);
    }

    /// Going around again and again soon gives more than a double holds.
    private static Input largestEverywhere(int n) {
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            Arrays.fill(rates[i], RATE_MAX);
            rates[i][i] = 1;
        }
        return table(rates);
    }

    /// No cycle, but a depth-first search finds a better path about 2ⁿ times.
    private static Input betterAndBetter(int n) {
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            rates[i][i] = 1;
            for (int j = 0; j < i; j++) {
                rates[i][j] = StrictMath.exp(Math.scalb(1e-9, j));
            }
        }
        return table(rates);
    }

    private static Input upAndDown(int n) {
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            rates[i][i] = 1;
            rates[i][(i + 1) % n] = i < n / 2 ? RATE_MAX : RATE_MIN;
        }
        return table(rates);
    }

    private static Input downAndUp(int n) {
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            rates[i][i] = 1;
            rates[i][(i + 1) % n] = i == n - 1 ? 2 : i < n / 2 ? RATE_MIN : RATE_MAX;
        }
        return table(rates);
    }

    /// A chain of the largest rates leads to two currencies that trade at this rate both ways.
    private static Input behindLargest(double rate) {
        int n = CURRENCIES_MAX;
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            rates[i][i] = 1;
            if (i > 0) {
                rates[i - 1][i] = i == n - 1 ? rate : RATE_MAX;
            }
        }
        rates[n - 1][n - 2] = rate;
        return table(rates);
    }

    /// The cycle through all currencies barely gains or barely loses.
    private static Input cycle(Rand r, int n, boolean gains) {
        int[] order = r.permutation(n);
        int[] value = r.ints(n, 1, 20);
        double factor = gains ? 1.0002 : 0.9998;
        double[][] rates = new double[n][n];
        for (int i = 0; i < n; i++) {
            int from = order[i];
            int to = order[(i + 1) % n];
            rates[from][from] = 1;
            rates[from][to] = rounded(factor * value[from] / value[to]);
        }
        return table(rates);
    }

    static void valid(double[][] rates) {
        int n = rates.length;
        require(n >= 1 && n <= CURRENCIES_MAX, "there are 1 to 128 currencies, not " + n);
        for (int i = 0; i < n; i++) {
            require(
                    rates[i].length == n,
                    "rates is square: each row has " + n + " rates, not " + rates[i].length);
            for (int j = 0; j < n; j++) {
                double rate = rates[i][j];
                if (i == j) {
                    require(rate == 1, "rates[" + i + "][" + i + "] is 1, not " + rate);
                } else {
                    require(
                            rate == 0 || rate >= RATE_MIN && rate <= RATE_MAX,
                            "each rate is 0 or lies between 0.000001 and 1,000,000, not " + rate);
                }
            }
        }
        require(
                isClear(rates),
                "some circle gains at least 0.01 % per trade, or every circle loses at least 0.01 %"
                        + " per trade");
    }
}
