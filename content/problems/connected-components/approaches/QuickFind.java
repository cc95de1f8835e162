import java.util.Arrays;

class Solution {
    int countComponents(int n, int[][] edges) {
        int[] labels = new int[n];
        Arrays.setAll(labels, node -> node);
        for (int[] edge : edges) {
            int oldLabel = labels[edge[0]];
            int newLabel = labels[edge[1]];
            if (oldLabel != newLabel) {
                for (int node = 0; node < n; node++) {
                    if (labels[node] == oldLabel) {
                        labels[node] = newLabel;
                    }
                }
            }
        }
        return (int) Arrays.stream(labels).distinct().count();
    }
}
