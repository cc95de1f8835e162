// Too slow: for each meeting, searches for the latest end among those that started earlier.
class Solution {
    int longestBreak(int[][] meetings) {
        int longest = 0;
        for (int[] meeting : meetings) {
            int latestEnd = -1;
            for (int[] other : meetings) {
                if (other[0] < meeting[0]) {
                    latestEnd = Math.max(latestEnd, other[1]);
                }
            }
            if (latestEnd != -1) {
                longest = Math.max(longest, meeting[0] - latestEnd);
            }
        }
        return longest;
    }
}
