// Too slow: scans all edges until nothing changes. On a long path, each pass finds only a few
// nodes.
class Solution {
    boolean validPath(int n, int[][] edges, int source, int destination) {
        boolean[] seen = new boolean[n];
        seen[source] = true;
        boolean changed = true;
        while (changed) {
            changed = false;
            for (int[] edge : edges) {
                if (seen[edge[0]] != seen[edge[1]]) {
                    seen[edge[0]] = true;
                    seen[edge[1]] = true;
                    changed = true;
                }
            }
        }
        return seen[destination];
    }
}
