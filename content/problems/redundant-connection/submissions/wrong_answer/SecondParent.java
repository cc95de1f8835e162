// Wrong: treats the edges as directed and returns the first one that gives a node a second parent.
class Solution {
    int[] findRedundantConnection(int[][] edges) {
        int[] parent = new int[edges.length + 1];
        for (int[] edge : edges) {
            if (parent[edge[1]] != 0) {
                return edge;
            }
            parent[edge[1]] = edge[0];
        }
        return edges[edges.length - 1];
    }
}
