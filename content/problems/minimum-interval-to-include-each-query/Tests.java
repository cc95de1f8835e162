import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("before, on, and after the ends", rows(ints(3, 5)), ints(6, 5, 4, 3, 2));
        suite.edge("the largest interval", rows(ints(1, LIMIT)), ints(LIMIT, 1));
        suite.edge(
                "several intervals expire together",
                rows(ints(1, 2), ints(1, 3), ints(2, 2), ints(1, 9)),
                ints(2, 8));
        suite.edge("an interval lies between two queries", rows(ints(4, 5)), ints(1, 9));
        suite.edge("equal intervals", rows(ints(2, 4), ints(2, 4)), ints(3, 5, 3));
        suite.edge(
                "huge intervals whose sizes differ by 1",
                rows(ints(1, LIMIT), ints(2, LIMIT), ints(1, LIMIT - 2)),
                ints(LIMIT, 1, LIMIT - 1, 2, 5_000_000));
        suite.random(
                "short intervals",
                40,
                r -> input(intervals(r, r.between(1, 8), 15, 4), r.ints(r.between(1, 8), 1, 20)));
        suite.random(
                "long intervals",
                30,
                r ->
                        input(
                                intervals(r, r.between(5, 15), 30, 25),
                                r.ints(r.between(5, 15), 1, 50)));
        suite.random("long intervals over many short ones", 40, Tests::covered);
        suite.scale(
                "many overlaps",
                sizesUpTo(80_000),
                (r, n) -> input(intervals(r, n, LIMIT / 4, LIMIT / 2), r.ints(n, 1, LIMIT)));
        suite.extreme("one long interval over 20,000 single points", points(20_000));
        suite.extreme("20,000 intervals inside each other", nested(20_000));
    }

    private static final int LIMIT = 10_000_000;

    private static int[][] intervals(Rand r, int n, int leftMax, int longest) {
        return Arrays.stream(r.ints(n, 1, leftMax))
                .mapToObj(left -> ints(left, left + r.between(0, longest)))
                .toArray(int[][]::new);
    }

    /// The queries lie between the points.
    private static Input points(int n) {
        int[][] intervals = new int[n + 1][];
        Arrays.setAll(intervals, i -> i == 0 ? ints(1, LIMIT) : ints(2 * i, 2 * i));
        int[] order = Rand.seeded(1).permutation(n);
        return input(intervals, Arrays.stream(order).map(i -> 2 * i + 1).toArray());
    }

    private static Input nested(int n) {
        int[][] intervals = new int[n][];
        Arrays.setAll(intervals, i -> ints(i + 1, 2 * n - i));
        return input(intervals, Rand.seeded(2).ints(n, 1, 2 * n));
    }

    private static Input covered(Rand r) {
        int[][] intervals = new int[r.between(20, 50)][];
        for (int i = 0; i < intervals.length; i++) {
            int left = r.between(1, 100);
            intervals[i] = ints(left, left + r.between(0, r.chance(0.2) ? 100 : 2));
        }
        return input(intervals, r.ints(30, 1, 120));
    }

    static void valid(int[][] intervals, int[] queries) {
        require(
                intervals.length >= 1 && intervals.length <= 100_000,
                "there are 1 to 100,000 intervals");
        require(queries.length >= 1 && queries.length <= 100_000, "there are 1 to 100,000 queries");
        for (int[] interval : intervals) {
            require(
                    interval.length == 2 && interval[0] <= interval[1],
                    "an interval is [left, right] with left ≤ right");
            requireAll(interval, 1, LIMIT, "intervals");
        }
        requireAll(queries, 1, LIMIT, "queries");
    }
}
