// Wrong: links the two ends of an edge instead of their roots, so it misses some cycles.
class Solution {
    boolean validTree(int n, int[][] edges) {
        int[] parent = new int[n];
        for (int node = 0; node < n; node++) {
            parent[node] = node;
        }
        for (int[] edge : edges) {
            if (root(parent, edge[0]) == root(parent, edge[1])) {
                return false;
            }
            parent[edge[0]] = edge[1];
        }
        return edges.length == n - 1;
    }

    private static int root(int[] parent, int node) {
        while (parent[node] != node) {
            node = parent[node];
        }
        return node;
    }
}
