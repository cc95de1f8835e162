import java.util.Arrays;
import java.util.Comparator;

// Wrong: compares two people's union-find parents instead of their roots, so it can merge a group
// with itself.
class Solution {
    int earliestAcq(int[][] logs, int n) {
        Arrays.sort(logs, Comparator.comparingInt(log -> log[0]));
        int[] parent = new int[n];
        Arrays.setAll(parent, person -> person);
        int groups = n;
        for (int[] log : logs) {
            int first = find(parent, log[1]);
            int second = find(parent, log[2]);
            if (parent[log[1]] != parent[log[2]]) {
                parent[first] = second;
                groups--;
            }
            if (groups == 1) {
                return log[0];
            }
        }
        return -1;
    }

    private static int find(int[] parent, int person) {
        while (parent[person] != person) {
            parent[person] = parent[parent[person]];
            person = parent[person];
        }
        return person;
    }
}
