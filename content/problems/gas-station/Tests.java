import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

/// There's at most one possible start, so generators try again until that's true.
public final class Tests implements TestSuite {
    private static final int STATIONS_MAX = 100_000;
    private static final int GALLONS_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one station, exactly enough gas", ints(4), ints(4));
        suite.edge("one station, more than enough gas", ints(5), ints(4));
        suite.edge("one station, not enough gas", ints(3), ints(4));
        suite.edge("one station, no gas and no cost", ints(0), ints(0));
        suite.edge("start at the first station", ints(5, 1, 1), ints(2, 2, 2));
        suite.edge("start at the last station", ints(1, 1, 5), ints(2, 2, 2));
        suite.edge("exactly enough gas, start at the first station", ints(3, 0), ints(1, 2));
        suite.edge("exactly enough gas, start at the last station", ints(0, 3), ints(2, 1));
        suite.edge("one gallon is missing", ints(1, 5, 1), ints(3, 2, 3));
        suite.edge("no gas at all", ints(0, 0, 0), ints(1, 2, 1));
        suite.edge(
                "the station with the largest surplus comes just before an expensive stretch",
                ints(9, 0, 5, 4),
                ints(1, 12, 2, 3));
        suite.edge(
                "the station with the most gas isn't the start",
                ints(1, 8, 10, 1),
                ints(2, 4, 13, 1));
        suite.edge("a restart has to begin with an empty tank", ints(0, 3, 3), ints(3, 1, 1));
        suite.edge(
                "the last start fails on the second part of the circle",
                ints(1, 0, 4),
                ints(3, 2, 3));
        suite.edge("two restarts", ints(3, 0, 4, 0, 9), ints(1, 4, 2, 5, 2));
        suite.edge(
                "the largest possible numbers",
                ints(0, GALLONS_MAX, GALLONS_MAX),
                ints(GALLONS_MAX, 0, GALLONS_MAX));
        int[] most = new int[2_000];
        Arrays.fill(most, GALLONS_MAX);
        int[] less = most.clone();
        less[less.length - 1]--;
        suite.edge("one gallon of twenty million is missing", less, most);
        suite.random("small circles", 50, r -> circle(r, r.between(1, 6), 5));
        suite.random("larger circles", 20, r -> circle(r, r.between(7, 20), 20));
        suite.random("exactly enough gas", 20, r -> exactlyEnough(r, r.between(2, 10)));
        suite.random(
                "exactly enough gas on a larger circle",
                30,
                r -> exactlyEnough(r, r.between(25, 60)));
        suite.scale("one gallon is missing at the end", sizesUpTo(STATIONS_MAX), Tests::missing);
        suite.scale("start at the last station", sizesUpTo(STATIONS_MAX), Tests::late);
        suite.extreme("half of the circle only costs, the other half only gives", halves(80_000));
        suite.extreme(
                "no gas and almost no cost",
                new int[70_000],
                IntStream.range(0, 70_000).map(i -> i / 69_999).toArray());
    }

    private static Input circle(Rand r, int n, int gallonsMax) {
        while (true) {
            int[] gas = r.ints(n, 0, gallonsMax);
            int[] cost = r.ints(n, 0, gallonsMax);
            if (starts(gas, cost) <= 1) {
                return input(gas, cost);
            }
        }
    }

    private static Input exactlyEnough(Rand r, int n) {
        while (true) {
            int[] gas = r.ints(n, 0, 9);
            int[] cost = gas.clone();
            r.shuffle(cost);
            if (starts(gas, cost) == 1) {
                return input(gas, cost);
            }
        }
    }

    /// You get from every other station to the last one, but no further.
    private static Input missing(Rand r, int n) {
        int[] gas = r.ints(n, 1, 99);
        int[] cost = gainsAndLosses(gas);
        cost[n - 1]++;
        return input(gas, cost);
    }

    /// You get from every other station to the last but one, but no further, unless you start at
    /// the last.
    private static Input late(Rand r, int n) {
        int[] gas = r.ints(n, 1, 99);
        int[] cost = gainsAndLosses(gas);
        cost[n - 2] += 2;
        cost[n - 1] = gas[n - 1] - 1;
        return input(gas, cost);
    }

    /// Each gain of one gallon is lost at the next station.
    private static int[] gainsAndLosses(int[] gas) {
        int[] cost = gas.clone();
        for (int i = 0; i + 1 < gas.length; i += 2) {
            cost[i]--;
            cost[i + 1]++;
        }
        return cost;
    }

    private static Input halves(int n) {
        int[] gas = new int[n];
        int[] cost = new int[n];
        Arrays.fill(cost, 0, n / 2, GALLONS_MAX - 1);
        Arrays.fill(gas, n / 2, n, GALLONS_MAX - 1);
        return input(gas, cost);
    }

    static void valid(int[] gas, int[] cost) {
        require(
                gas.length >= 1 && gas.length <= STATIONS_MAX,
                "there are 1 to 100,000 stations, not " + gas.length);
        require(
                cost.length == gas.length,
                "gas and cost have the same length, not " + gas.length + " and " + cost.length);
        requireAll(gas, 0, GALLONS_MAX, "gas");
        requireAll(cost, 0, GALLONS_MAX, "cost");
        int starts = starts(gas, cost);
        require(starts <= 1, "there's at most one possible start, not " + starts);
    }

    /// The number of stations where you can start. A start works if the level of the tank never
    /// drops below its level there, neither up to the end of the array nor in the next round.
    private static int starts(int[] gas, int[] cost) {
        int n = gas.length;
        int[] levels = new int[n + 1];
        for (int i = 0; i < n; i++) {
            levels[i + 1] = levels[i] + gas[i] - cost[i];
        }
        int[] lowestLater = levels.clone();
        for (int i = n - 1; i >= 0; i--) {
            lowestLater[i] = Math.min(levels[i], lowestLater[i + 1]);
        }
        int starts = 0;
        int lowestBefore = Integer.MAX_VALUE;
        for (int start = 0; start < n; start++) {
            lowestBefore = Math.min(lowestBefore, levels[start]);
            if (lowestLater[start] >= levels[start] && lowestBefore + levels[n] >= levels[start]) {
                starts++;
            }
        }
        return starts;
    }
}
