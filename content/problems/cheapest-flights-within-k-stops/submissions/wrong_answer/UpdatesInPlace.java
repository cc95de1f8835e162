import java.util.Arrays;

// Wrong: reuses prices updated in the same round, so a trip can have more than `k` stops.
class Solution {
    int findCheapestPrice(int n, int[][] flights, int src, int dst, int k) {
        long[] cheapest = new long[n];
        Arrays.fill(cheapest, Integer.MAX_VALUE);
        cheapest[src] = 0;
        for (int round = 0; round <= k; round++) {
            for (int[] flight : flights) {
                cheapest[flight[1]] =
                        Math.min(cheapest[flight[1]], cheapest[flight[0]] + flight[2]);
            }
        }
        return cheapest[dst] >= Integer.MAX_VALUE ? -1 : (int) cheapest[dst];
    }
}
