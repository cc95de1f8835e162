import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

class Solution {
    private static final int CHECK = 1;

    List<Boolean> answerChecks(int n, int[][] events) {
        int[] parent = new int[n];
        int[] size = new int[n];
        Arrays.setAll(parent, x -> x);
        Arrays.fill(size, 1);
        List<Boolean> answers = new ArrayList<>();
        for (int[] event : events) {
            int a = find(parent, event[1]);
            int b = find(parent, event[2]);
            if (event[0] == CHECK) {
                answers.add(a == b);
            } else if (a != b) {
                int large = size[a] < size[b] ? b : a;
                int small = large == a ? b : a;
                parent[small] = large;
                size[large] += size[small];
            }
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
