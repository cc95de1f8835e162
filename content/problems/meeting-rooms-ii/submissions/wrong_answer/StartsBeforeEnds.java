import java.util.Arrays;

// Wrong: doesn't reuse a room that frees up exactly when the next meeting starts.
class Solution {
    int minMeetingRooms(int[][] intervals) {
        int[] starts = Arrays.stream(intervals).mapToInt(meeting -> meeting[0]).sorted().toArray();
        int[] ends = Arrays.stream(intervals).mapToInt(meeting -> meeting[1]).sorted().toArray();
        int rooms = 0;
        int reused = 0;
        for (int start : starts) {
            if (ends[reused] < start) {
                reused++;
            } else {
                rooms++;
            }
        }
        return rooms;
    }
}
