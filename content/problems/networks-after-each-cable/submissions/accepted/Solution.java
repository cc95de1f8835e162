import java.util.Arrays;

class Solution {
    int[] countNetworks(int n, int[][] cables) {
        int[] parent = new int[n];
        int[] size = new int[n];
        Arrays.setAll(parent, x -> x);
        Arrays.fill(size, 1);
        int networks = n;
        int[] counts = new int[cables.length];
        for (int i = 0; i < cables.length; i++) {
            int a = find(parent, cables[i][0]);
            int b = find(parent, cables[i][1]);
            if (a != b) {
                int large = size[a] < size[b] ? b : a;
                int small = large == a ? b : a;
                parent[small] = large;
                size[large] += size[small];
                networks--;
            }
            counts[i] = networks;
        }
        return counts;
    }

    private static int find(int[] parent, int x) {
        while (parent[x] != x) {
            parent[x] = parent[parent[x]];
            x = parent[x];
        }
        return x;
    }
}
