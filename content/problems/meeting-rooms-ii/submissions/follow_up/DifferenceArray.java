/// Follow-up: counts starts and ends in an array with an entry for each time up to a million.
class Solution {
    int minMeetingRooms(int[][] intervals) {
        int[] change = new int[1_000_001];
        for (int[] meeting : intervals) {
            change[meeting[0]]++;
            change[meeting[1]]--;
        }
        int inUse = 0;
        int most = 0;
        for (int each : change) {
            inUse += each;
            most = Math.max(most, inUse);
        }
        return most;
    }
}
