import static onsite.tests.Values.*;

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
        suite.random("short meetings", 40, r -> meetings(r, r.between(1, 10), 24, 3));
        suite.random("long meetings", 40, r -> meetings(r, r.between(2, 12), 24, 15));
        suite.random("more meetings", 15, r -> meetings(r, r.between(20, 50), 200, 60));
        suite.scale(
                "meetings at any time",
                sizesUpTo(MEETINGS_MAX),
                (r, n) -> meetings(r, n, TIME_MAX, TIME_MAX));
        suite.scale("all meetings overlap", sizesUpTo(MEETINGS_MAX), Tests::overlapping);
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
            meetings[i] = ints(r.between(0, TIME_MAX / 2), r.between(TIME_MAX / 2 + 1, TIME_MAX));
        }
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
}
