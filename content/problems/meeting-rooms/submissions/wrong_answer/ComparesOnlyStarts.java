import java.util.HashSet;
import java.util.Set;

// Wrong: only detects an overlap when two meetings start at the same time.
class Solution {
    boolean canAttendMeetings(int[][] intervals) {
        Set<Integer> starts = new HashSet<>();
        for (int[] meeting : intervals) {
            if (!starts.add(meeting[0])) {
                return false;
            }
        }
        return true;
    }
}
