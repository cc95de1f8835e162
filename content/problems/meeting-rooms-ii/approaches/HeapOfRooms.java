import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

class Solution {
    int minMeetingRooms(int[][] intervals) {
        Arrays.sort(intervals, Comparator.comparingInt(meeting -> meeting[0]));
        Queue<Integer> ends = new PriorityQueue<>(); // for each room, when its last meeting ends
        for (int[] meeting : intervals) {
            if (!ends.isEmpty() && ends.element() <= meeting[0]) {
                ends.remove(); // reuse that room
            }
            ends.add(meeting[1]);
        }
        return ends.size();
    }
}
