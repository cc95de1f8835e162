import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

// Follow-up: searches all rooms for a free one, for each meeting: n²/2 steps if all overlap.
class Solution {
    int minMeetingRooms(int[][] intervals) {
        Arrays.sort(intervals, Comparator.comparingInt(meeting -> meeting[0]));
        List<int[]> lastMeetings = new ArrayList<>();
        for (int[] meeting : intervals) {
            int room = 0;
            while (room < lastMeetings.size() && lastMeetings.get(room)[1] > meeting[0]) {
                room++;
            }
            if (room == lastMeetings.size()) {
                lastMeetings.add(meeting);
            } else {
                lastMeetings.set(room, meeting);
            }
        }
        return lastMeetings.size();
    }
}
