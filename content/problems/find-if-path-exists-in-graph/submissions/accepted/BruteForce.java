/// Scans all edges again and again, until no more nodes get marked.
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
