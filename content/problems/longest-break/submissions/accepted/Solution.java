import java.util.Arrays;
import java.util.Comparator;

class Solution {
    int longestBreak(int[][] meetings) {
        Arrays.sort(meetings, Comparator.comparingInt(meeting -> meeting[0]));
        int busyUntil = meetings[0][0];
        int longest = 0;
        for (int[] meeting : meetings) {
            longest = Math.max(longest, meeting[0] - busyUntil);
            busyUntil = Math.max(busyUntil, meeting[1]);
        }
        return longest;
    }
}
