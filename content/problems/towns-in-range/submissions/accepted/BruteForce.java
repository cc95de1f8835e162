import java.util.Arrays;

/// Bellman-Ford: relaxes every road n - 1 times.
class Solution {
    private static final int UNREACHED = Integer.MAX_VALUE / 2;

    int townsInRange(int n, int[][] roads, int start, int limit) {
        int[] best = new int[n];
        Arrays.fill(best, UNREACHED);
        best[start] = 0;
        for (int round = 1; round < n; round++) {
            for (int[] road : roads) {
                best[road[1]] = Math.min(best[road[1]], best[road[0]] + road[2]);
                best[road[0]] = Math.min(best[road[0]], best[road[1]] + road[2]);
            }
        }
        return (int) Arrays.stream(best).filter(total -> total <= limit).count();
    }
}
