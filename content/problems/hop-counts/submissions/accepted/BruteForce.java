import java.util.Arrays;

/// Scans all links once per hop, for the routers that are one hop farther away.
class Solution {
    int[] hopCounts(int n, int[][] links, int source) {
        int[] hops = new int[n];
        Arrays.fill(hops, -1);
        hops[source] = 0;
        int farthest = 0;
        for (int distance = 0; distance <= farthest; distance++) {
            for (int[] link : links) {
                for (int end = 0; end < 2; end++) {
                    if (hops[link[end]] == distance && hops[link[1 - end]] == -1) {
                        hops[link[1 - end]] = distance + 1;
                        farthest = distance + 1;
                    }
                }
            }
        }
        return hops;
    }
}
