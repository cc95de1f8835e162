import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

class Solution {
    boolean validTree(int n, int[][] edges) {
        if (edges.length != n - 1) {
            return false;
        }
        List<List<Integer>> neighbors = new ArrayList<>();
        for (int node = 0; node < n; node++) {
            neighbors.add(new ArrayList<>());
        }
        for (int[] edge : edges) {
            neighbors.get(edge[0]).add(edge[1]);
            neighbors.get(edge[1]).add(edge[0]);
        }
        Set<Integer> reached = new HashSet<>();
        visit(0, neighbors, reached);
        return reached.size() == n;
    }

    private static void visit(int node, List<List<Integer>> neighbors, Set<Integer> reached) {
        reached.add(node);
        for (int neighbor : neighbors.get(node)) {
            if (!reached.contains(neighbor)) {
                visit(neighbor, neighbors, reached);
            }
        }
    }
}
