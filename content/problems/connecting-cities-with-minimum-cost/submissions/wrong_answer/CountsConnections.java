import java.util.Arrays;
import java.util.Comparator;

// Wrong: assumes any `n - 1` connections are enough to connect all cities.
class Solution {
    private int[] parent;

    int minimumCost(int n, int[][] connections) {
        parent = new int[n + 1];
        Arrays.setAll(parent, city -> city);
        int[][] sorted = connections.clone();
        Arrays.sort(sorted, Comparator.comparingInt(edge -> edge[2]));
        int total = 0;
        for (int[] edge : sorted) {
            int a = root(edge[0]);
            int b = root(edge[1]);
            if (a != b) {
                parent[a] = b;
                total += edge[2];
            }
        }
        return connections.length >= n - 1 ? total : -1;
    }

    private int root(int city) {
        while (parent[city] != city) {
            parent[city] = parent[parent[city]];
            city = parent[city];
        }
        return city;
    }
}
