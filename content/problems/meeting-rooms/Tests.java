import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int MEETINGS_MAX = 100_000;
    private static final int TIME_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no meetings", given());
        suite.edge("one meeting", given(ints(9, 10)));
        suite.edge("two meetings with a break", given(ints(9, 10), ints(11, 12)));
        suite.edge(
                "two meetings with a break, the later one first", given(ints(11, 12), ints(9, 10)));
        suite.edge("a meeting starts when another one ends", given(ints(9, 10), ints(10, 12)));
        suite.edge("the same, the later one first", given(ints(10, 12), ints(9, 10)));
        suite.edge("two meetings overlap", given(ints(9, 11), ints(10, 12)));
        suite.edge("two meetings overlap, the later one first", given(ints(10, 12), ints(9, 11)));
        suite.edge("a meeting during another one", given(ints(9, 17), ints(12, 13)));
        suite.edge("a meeting during the one listed after it", given(ints(12, 13), ints(9, 17)));
        suite.edge("the same meeting twice", given(ints(9, 10), ints(9, 10)));
        suite.edge("two meetings start together", given(ints(9, 12), ints(9, 10)));
        suite.edge("two meetings end together", given(ints(9, 12), ints(11, 12)));
        suite.edge(
                "the first and the last meeting of the list overlap",
                given(ints(14, 16), ints(9, 10), ints(11, 12), ints(15, 17)));
        suite.edge(
                "no two neighbors of the list overlap, but others do",
                given(ints(1, 5), ints(8, 9), ints(4, 7)));
        suite.edge(
                "an early meeting lasts all day",
                given(ints(8, 20), ints(21, 22), ints(18, 19), ints(23, 24)));
        suite.edge("there's enough time in total", given(ints(1, 3), ints(2, 4), ints(50, 60)));
        suite.edge(
                "the whole day without a break",
                given(ints(3, 4), ints(1, 2), ints(2, 3), ints(0, 1)));
        suite.edge("the order as text differs", given(ints(100, 101), ints(9, 12), ints(20, 30)));
        suite.edge(
                "the earliest and the latest time",
                given(ints(TIME_MAX - 1, TIME_MAX), ints(0, 1)));
        suite.edge("two late meetings overlap", given(ints(999_998, 1_000_000), ints(1, 999_999)));
        suite.edge("meetings that are 65,536 apart", given(ints(65_536, 65_538), ints(0, 2)));
        suite.edge(
                "two long meetings overlap by 1",
                given(ints(500_001, 1_000_000), ints(0, 500_002)));
        suite.edge(
                "the last possible meeting twice",
                given(ints(999_999, 1_000_000), ints(999_999, 1_000_000)));
        suite.random("a few meetings", 50, r -> given(r.intervals(r.between(1, 5), 0, 24, 5)));
        suite.random("meetings without conflict", 30, r -> apart(r, r.between(2, 12)));
        suite.random("meetings with one conflict", 30, r -> oneConflict(r, r.between(2, 12)));
        suite.random("many meetings with one conflict", 30, r -> oneConflict(r, r.between(30, 60)));
        suite.scale(
                "a full calendar", including(10_000, sizesUpTo(MEETINGS_MAX)), Tests::partlySorted);
        suite.extreme("a full calendar in which only the latest two overlap", lateConflict(34_000));
        suite.extreme(
                "the same meeting 65,536 times",
                given(Collections.nCopies(65_536, ints(0, 9)).toArray(int[][]::new)));
        suite.extreme("only the latest two of 10,000 meetings overlap", lateConflict(10_000));
        suite.extreme(
                "the same meeting 8,192 times",
                given(Collections.nCopies(8_192, ints(0, 9)).toArray(int[][]::new)));
    }

    private static Input partlySorted(Rand r, int n) {
        int[][] meetings = meetings(r, n);
        Arrays.sort(meetings, 0, n / 4, Comparator.comparingInt(meeting -> meeting[0]));
        return given(meetings);
    }

    /// The whole input is one argument.
    private static Input given(int[]... intervals) {
        return input((Object) intervals);
    }

    private static Input apart(Rand r, int n) {
        return given(meetings(r, n));
    }

    private static Input oneConflict(Rand r, int n) {
        int[][] meetings = meetings(r, n);
        int[] other = meetings[r.between(1, n - 1)];
        meetings[0] = ints(r.between(other[0], other[1] - 1), other[1] + 1);
        r.shuffle(meetings);
        return given(meetings);
    }

    /// Some of them touch, but none overlap.
    private static int[][] meetings(Rand r, int n) {
        int[][] meetings = new int[n][];
        int time = 0;
        for (int i = 0; i < n; i++) {
            int start = time + r.between(0, 3);
            time = start + r.between(1, 5);
            meetings[i] = ints(start, time);
        }
        r.shuffle(meetings);
        return meetings;
    }

    private static Input lateConflict(int n) {
        int[][] meetings = new int[n][];
        Arrays.setAll(meetings, i -> ints(2 * i, 2 * i + (i == n - 2 ? 3 : 2)));
        Rand.seeded(1).shuffle(meetings);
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
        require(
                Arrays.stream(intervals).allMatch(meeting -> meeting[1] <= 1_000_000),
                "What if the times go up to a billion?");
    }
}
