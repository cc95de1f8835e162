import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

// Follow-up: goes through all nodes for every edge to give two groups the same number, which takes
// n² steps.
class Solution {
    boolean validTree(int n, int[][] edges) {
        List<Integer> group = new ArrayList<>();
        for (int node = 0; node < n; node++) {
            group.add(node);
        }
        for (int[] edge : edges) {
            Integer a = group.get(edge[0]);
            Integer b = group.get(edge[1]);
            if (a.equals(b)) {
                return false;
            }
            Collections.replaceAll(group, a, b);
        }
        return edges.length == n - 1;
    }
}
