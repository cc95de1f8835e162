import java.util.Map;
import java.util.TreeMap;

class Solution {
    boolean canAttendMeetings(int[][] intervals) {
        TreeMap<Integer, Integer> booked = new TreeMap<>(); // from start to end
        for (int[] meeting : intervals) {
            int start = meeting[0];
            int end = meeting[1];
            Map.Entry<Integer, Integer> previous = booked.lowerEntry(start);
            if (previous != null && previous.getValue() > start) {
                return false; // the previous meeting ends too late
            }
            Map.Entry<Integer, Integer> next = booked.ceilingEntry(start);
            if (next != null && next.getKey() < end) {
                return false; // the next meeting starts too early
            }
            booked.put(start, end);
        }
        return true;
    }
}
