import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int MEETINGS_MAX = 100_000;
    private static final int TIME_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one late meeting", given(ints(9, 10)));
        suite.edge("two meetings touch", given(ints(0, 2), ints(2, 3)));
        suite.edge("two meetings overlap", given(ints(1, 5), ints(3, 8)));
        suite.edge("the shortest break", given(ints(5, 6), ints(3, 4)));
        suite.edge(
                "a short meeting inside a long one", given(ints(1, 8), ints(2, 3), ints(10, 11)));
        suite.edge("a long meeting covers a gap", given(ints(1, 2), ints(7, 8), ints(0, 9)));
        suite.edge("two meetings start together", given(ints(1, 6), ints(1, 2), ints(8, 9)));
        suite.edge("the first break is the longest", given(ints(0, 1), ints(6, 7), ints(9, 10)));
        suite.edge("the longest possible break", given(ints(TIME_MAX - 1, TIME_MAX), ints(0, 1)));
        suite.random("a few meetings", 50, r -> given(r.intervals(r.between(2, 6), 0, 24, 8)));
        suite.random(
                "many meetings", 30, r -> given(r.intervals(r.between(10, 60), 0, 2_000, 120)));
        suite.scale(
                "a long calendar",
                sizesUpTo(MEETINGS_MAX),
                (r, n) -> given(r.intervals(n, 0, 10_000 * n, 20_000)));
    }

    /// The whole input is one argument.
    private static Input given(int[]... meetings) {
        return input((Object) meetings);
    }

    static void valid(int[][] meetings) {
        require(
                meetings.length >= 1 && meetings.length <= MEETINGS_MAX,
                "there are 1 to 100,000 meetings");
        for (int[] meeting : meetings) {
            require(meeting.length == 2, "each meeting has a start and an end");
            require(
                    0 <= meeting[0] && meeting[0] < meeting[1] && meeting[1] <= TIME_MAX,
                    "0 ≤ start < end ≤ 1,000,000,000");
        }
    }
}
