import java.util.Arrays;

/// Bellman-Ford: relaxes every road n - 1 times.
class Solution {
    private static final int UNREACHED = Integer.MAX_VALUE / 2;

    int[] nearestWarehouse(int n, int[][] roads, int[] warehouses) {
        int[] best = new int[n];
        Arrays.fill(best, UNREACHED);
        for (int town : warehouses) {
            best[town] = 0;
        }
        for (int round = 1; round < n; round++) {
            for (int[] road : roads) {
                best[road[1]] = Math.min(best[road[1]], best[road[0]] + road[2]);
                best[road[0]] = Math.min(best[road[0]], best[road[1]] + road[2]);
            }
        }
        return Arrays.stream(best).map(total -> total == UNREACHED ? -1 : total).toArray();
    }
}
