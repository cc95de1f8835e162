import java.util.Arrays;

/// Follow-up: runs Floyd-Warshall on a matrix, in which a link overwrites a parallel one.
class Solution {
    long networkDelay(int nodes, int[][] links, int source) {
        int never = 10_000;
        int[][] delay = new int[nodes][nodes];
        for (int node = 0; node < nodes; node++) {
            Arrays.fill(delay[node], never);
            delay[node][node] = 0;
        }
        for (int[] link : links) {
            delay[link[0]][link[1]] = link[2];
        }
        for (int via = 0; via < nodes; via++) {
            for (int[] from : delay) {
                for (int to = 0; to < nodes; to++) {
                    from[to] = Math.min(from[to], from[via] + delay[via][to]);
                }
            }
        }
        int last = Arrays.stream(delay[source]).max().getAsInt();
        return last == never ? -1 : last;
    }
}
