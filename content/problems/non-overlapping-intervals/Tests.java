import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.Collections;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int INTERVALS_MAX = 100_000;
    private static final int BOUND = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one interval", given(ints(1, 2)));
        suite.edge("two intervals with a gap", given(ints(5, 6), ints(1, 2)));
        suite.edge("two intervals touch", given(ints(1, 3), ints(3, 4)));
        suite.edge("two intervals touch, the later one first", given(ints(3, 4), ints(1, 3)));
        suite.edge("two intervals overlap", given(ints(1, 3), ints(2, 4)));
        suite.edge("the same interval twice", given(ints(1, 3), ints(1, 3)));
        suite.edge("an interval inside another one", given(ints(1, 9), ints(3, 4)));
        suite.edge(
                "the interval that starts first blocks all others",
                given(ints(0, 20), ints(1, 2), ints(3, 4), ints(5, 6)));
        suite.edge(
                "the shortest interval blocks two others",
                given(ints(1, 5), ints(4, 7), ints(6, 10)));
        suite.edge(
                "the interval with the fewest overlaps isn't part of the best selection",
                given(
                        ints(0, 3),
                        ints(3, 6),
                        ints(6, 9),
                        ints(9, 12),
                        ints(2, 4),
                        ints(2, 4),
                        ints(2, 4),
                        ints(5, 7),
                        ints(8, 10),
                        ints(8, 10),
                        ints(8, 10)));
        suite.edge(
                "a chain in which each interval overlaps the next",
                given(ints(1, 3), ints(2, 5), ints(4, 7), ints(6, 9), ints(8, 10)));
        suite.edge(
                "intervals with the same start",
                given(ints(1, 9), ints(1, 3), ints(1, 5), ints(4, 6)));
        suite.edge(
                "intervals with the same end",
                given(ints(1, 9), ints(7, 9), ints(5, 9), ints(3, 6)));
        suite.edge("negative numbers", given(ints(-5, -2), ints(-3, 1), ints(-2, 0), ints(0, 4)));
        suite.edge(
                "a removed interval ends later than the last one kept",
                given(ints(1, 3), ints(2, 6), ints(4, 7)));
        suite.edge("the order as text differs", given(ints(10, 11), ints(9, 10), ints(2, 100)));
        suite.edge(
                "the longest possible interval",
                given(ints(-BOUND, BOUND), ints(-BOUND, 0), ints(0, BOUND)));
        suite.edge(
                "large ends that differ by 1",
                given(ints(-BOUND, BOUND - 1), ints(BOUND - 3, BOUND - 2), ints(BOUND - 2, BOUND)));
        suite.edge("the bounds of the constraints", given(ints(-50_000, -1), ints(-1, 50_000)));
        suite.edge(
                "the shortest intervals at both bounds",
                given(ints(49_999, 50_000), ints(-50_000, 50_000), ints(-50_000, -49_999)));
        suite.edge(
                "intervals that read alike without a separator",
                given(ints(1, 112), ints(11, 12), ints(12, 13)));
        suite.random("short intervals", 50, r -> intervals(r, r.between(1, 10), 20, 4));
        suite.random("long intervals", 40, r -> intervals(r, r.between(2, 12), 20, 12));
        suite.random(
                "intervals of any length", 10, r -> intervals(r, r.between(2, 12), BOUND, BOUND));
        suite.random(
                "intervals up to the bounds",
                20,
                r -> intervals(r, r.between(6, 12), 50_000, 40_000));
        suite.scale(
                "many short intervals",
                sizesUpTo(INTERVALS_MAX),
                (r, n) -> intervals(r, n, 50_000, 400_000 / n));
        suite.scale(
                "many long intervals",
                sizesUpTo(INTERVALS_MAX),
                (r, n) -> intervals(r, n, 50_000, 50_000));
        suite.extreme(
                "the same interval 70,000 times",
                given(Collections.nCopies(70_000, ints(0, 1)).toArray(int[][]::new)));
        suite.extreme("a long interval covers 34,000 that touch", covered(34_000));
    }

    /// The whole input is one argument.
    private static Input given(int[]... intervals) {
        return input((Object) intervals);
    }

    /// From -bound to bound.
    private static Input intervals(Rand r, int n, int bound, int longest) {
        int[][] intervals = new int[n][];
        for (int i = 0; i < n; i++) {
            int start = r.between(-bound, bound - 1);
            int end = (int) r.between(start + 1L, Math.min(bound, (long) start + longest));
            intervals[i] = ints(start, end);
        }
        return given(intervals);
    }

    private static Input covered(int n) {
        int[][] intervals = new int[n + 1][];
        Arrays.setAll(intervals, i -> i < n ? ints(i, i + 1) : ints(-1, n));
        Rand.seeded(1).shuffle(intervals);
        return given(intervals);
    }

    static void valid(int[][] intervals) {
        require(
                intervals.length >= 1 && intervals.length <= INTERVALS_MAX,
                "there are 1 to 100,000 intervals, not " + intervals.length);
        for (int[] interval : intervals) {
            require(interval.length == 2, "each interval has a start and an end");
            require(
                    -BOUND <= interval[0] && interval[0] < interval[1] && interval[1] <= BOUND,
                    "-1,000,000,000 ≤ start < end ≤ 1,000,000,000, unlike "
                            + interval[0]
                            + " and "
                            + interval[1]);
        }
    }

    static void known(int[][] intervals) {
        for (int[] interval : intervals) {
            require(
                    interval[0] >= -50_000 && interval[1] <= 50_000,
                    "What if the endpoints go up to a billion?");
        }
    }
}
