import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int MEETINGS_MAX = 100_000;
    private static final int TIME_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no meetings", given());
        suite.edge("one meeting", given(ints(9, 10)));
        suite.edge("two meetings with a break", given(ints(11, 12), ints(9, 10)));
        suite.edge("a meeting starts when another one ends", given(ints(9, 10), ints(10, 12)));
        suite.edge("two meetings overlap", given(ints(10, 12), ints(9, 11)));
        suite.edge("a meeting during another one", given(ints(9, 17), ints(12, 13)));
        suite.edge("the same meeting three times", given(ints(9, 10), ints(9, 10), ints(9, 10)));
        suite.edge(
                "a long meeting overlaps three short ones",
                given(ints(9, 17), ints(10, 11), ints(12, 13), ints(14, 15)));
        suite.edge(
                "a chain in which each meeting overlaps the next",
                given(ints(1, 4), ints(3, 7), ints(6, 10), ints(9, 12)));
        suite.edge(
                "one room becomes free, another one doesn't",
                given(ints(1, 10), ints(2, 4), ints(4, 6), ints(5, 7)));
        suite.edge(
                "the room that was opened last becomes free first",
                given(ints(1, 9), ints(2, 8), ints(3, 4), ints(4, 5), ints(5, 6)));
        suite.edge(
                "several meetings end when several others start",
                given(ints(1, 3), ints(2, 3), ints(1, 3), ints(3, 5), ints(3, 4), ints(3, 6)));
        suite.edge(
                "the busiest time is the morning",
                given(ints(1, 4), ints(2, 5), ints(3, 6), ints(8, 9), ints(9, 12), ints(11, 13)));
        suite.edge(
                "the busiest time is the evening",
                given(
                        ints(1, 2),
                        ints(3, 5),
                        ints(4, 6),
                        ints(10, 14),
                        ints(11, 14),
                        ints(12, 14)));
        suite.edge("the order as text differs", given(ints(100, 101), ints(9, 12), ints(20, 101)));
        suite.edge(
                "the earliest and the latest time",
                given(ints(0, TIME_MAX), ints(TIME_MAX - 1, TIME_MAX), ints(0, 1)));
        suite.edge(
                "short meetings just before the latest time",
                given(
                        ints(TIME_MAX - 9, TIME_MAX - 6),
                        ints(TIME_MAX - 7, TIME_MAX - 4),
                        ints(TIME_MAX - 4, TIME_MAX - 2)));
        suite.edge("two late meetings overlap", given(ints(999_998, 1_000_000), ints(1, 999_999)));
        suite.edge(
                "times that are 65,536 apart",
                given(ints(1, 3), ints(65_537, 65_539), ints(131_073, 131_075), ints(2, 65_537)));
        suite.extreme("the same meeting 70,000 times", repeated(70_000, 0));
        suite.extreme("30,000 meetings back to back", repeated(30_000, 1));
        suite.random("short meetings", 40, r -> meetings(r, r.between(1, 10), 24, 3));
        suite.random("long meetings", 40, r -> meetings(r, r.between(2, 12), 24, 15));
        suite.random("more meetings", 15, r -> meetings(r, r.between(20, 50), 200, 60));
        suite.random("crowded hours", 30, r -> meetings(r, r.between(30, 60), 12, 4));
        suite.scale(
                "meetings at any time",
                including(10_000, sizesUpTo(MEETINGS_MAX)),
                (r, n) -> meetings(r, n, 1_000_000, 1_000_000));
        suite.scale(
                "all meetings overlap",
                including(10_000, sizesUpTo(MEETINGS_MAX)),
                Tests::overlapping);
        suite.extreme("the same meeting 10,000 times", repeated(10_000, 0));
        suite.extreme("10,000 meetings back to back", repeated(10_000, 1));
    }

    /// The whole input is one argument.
    private static Input given(int[]... intervals) {
        return input((Object) intervals);
    }

    private static Input meetings(Rand r, int n, int last, int longest) {
        return given(r.intervals(n, 0, last, longest));
    }

    private static Input overlapping(Rand r, int n) {
        int[][] meetings = new int[n][];
        for (int i = 0; i < n; i++) {
            meetings[i] = ints(r.between(0, 500_000), r.between(500_001, 1_000_000));
        }
        return given(meetings);
    }

    /// Meetings of length 1, each `step` earlier than the one before.
    private static Input repeated(int n, int step) {
        int[][] meetings = new int[n][];
        Arrays.setAll(meetings, i -> ints((n - i) * step, (n - i) * step + 1));
        return given(meetings);
    }

    static void valid(int[][] intervals) {
        require(
                intervals.length <= MEETINGS_MAX,
                "intervals has 0 to 100,000 meetings, not " + intervals.length);
        for (int[] meeting : intervals) {
            require(meeting.length == 2, "each meeting has a start and an end");
            require(
                    0 <= meeting[0] && meeting[0] < meeting[1] && meeting[1] <= TIME_MAX,
                    "0 ≤ start < end ≤ 1,000,000,000, unlike " + meeting[0] + " and " + meeting[1]);
        }
    }

    static void known(int[][] intervals) {
        require(intervals.length <= 10_000, "What if there are 100,000 meetings?");
        require(intervals.length > 0, "What if there are no meetings?");
        require(
                Arrays.stream(intervals).allMatch(meeting -> meeting[1] <= 1_000_000),
                "What if the times go up to a billion?");
    }
}
