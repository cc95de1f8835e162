import java.util.ArrayList;
import java.util.List;

// Wrong: stores each path without copying it, so backtracking empties them all.
class Solution {
    List<List<Integer>> allPathsSourceTarget(int[][] graph) {
        List<List<Integer>> paths = new ArrayList<>();
        visit(graph, 0, new ArrayList<>(), paths);
        return paths;
    }

    private static void visit(
            int[][] graph, int node, List<Integer> path, List<List<Integer>> paths) {
        path.add(node);
        if (node == graph.length - 1) {
            paths.add(path);
        } else {
            for (int next : graph[node]) {
                visit(graph, next, path, paths);
            }
        }
        path.remove(path.size() - 1);
    }
}
