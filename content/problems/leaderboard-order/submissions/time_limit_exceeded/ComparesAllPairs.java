// Too slow: counts the players who rank above each one.
class Solution {
    int[] leaderboard(int[] points, int[] seconds) {
        int[] players = new int[points.length];
        for (int i = 0; i < points.length; i++) {
            int above = 0;
            for (int j = 0; j < points.length; j++) {
                boolean winsTie = seconds[j] < seconds[i] || (seconds[j] == seconds[i] && j < i);
                if (points[j] > points[i] || (points[j] == points[i] && winsTie)) {
                    above++;
                }
            }
            players[above] = i;
        }
        return players;
    }
}
