import java.util.Arrays;
import java.util.Comparator;

// Wrong: treats back-to-back meetings as overlapping.
class Solution {
    boolean canAttendMeetings(int[][] intervals) {
        Arrays.sort(intervals, Comparator.comparingInt(meeting -> meeting[0]));
        for (int i = 1; i < intervals.length; i++) {
            if (intervals[i][0] <= intervals[i - 1][1]) {
                return false;
            }
        }
        return true;
    }
}
