import java.util.Arrays;

class Solution {
    int[] largestTeams(int n, int[][] merges) {
        int[] parent = new int[n];
        int[] size = new int[n];
        Arrays.setAll(parent, x -> x);
        Arrays.fill(size, 1);
        int largest = 1;
        int[] answers = new int[merges.length];
        for (int i = 0; i < merges.length; i++) {
            int a = find(parent, merges[i][0]);
            int b = find(parent, merges[i][1]);
            if (a != b) {
                int large = size[a] < size[b] ? b : a;
                int small = large == a ? b : a;
                parent[small] = large;
                size[large] += size[small];
                largest = Math.max(largest, size[large]);
            }
            answers[i] = largest;
        }
        return answers;
    }

    private static int find(int[] parent, int x) {
        while (parent[x] != x) {
            parent[x] = parent[parent[x]];
            x = parent[x];
        }
        return x;
    }
}
