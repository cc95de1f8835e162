/// Follow-up: marks each moment of each meeting in an array with a million entries.
class Solution {
    boolean canAttendMeetings(int[][] intervals) {
        boolean[] busy = new boolean[1_000_000];
        for (int[] meeting : intervals) {
            for (int time = meeting[0]; time < meeting[1]; time++) {
                if (busy[time]) {
                    return false;
                }
                busy[time] = true;
            }
        }
        return true;
    }
}
