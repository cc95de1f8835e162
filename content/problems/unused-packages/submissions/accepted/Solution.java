import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

class Solution {
    int countRemoved(int n, int[][] dependencies, int[] pinned) {
        List<List<Integer>> needs = new ArrayList<>();
        for (int pkg = 0; pkg < n; pkg++) {
            needs.add(new ArrayList<>());
        }
        int[] users = new int[n];
        for (int[] pair : dependencies) {
            needs.get(pair[0]).add(pair[1]);
            users[pair[1]]++;
        }
        for (int pkg : pinned) {
            users[pkg]++; // a user that never goes away
        }
        Queue<Integer> unused = new ArrayDeque<>();
        for (int pkg = 0; pkg < n; pkg++) {
            if (users[pkg] == 0) {
                unused.add(pkg);
            }
        }
        int removed = 0;
        while (!unused.isEmpty()) {
            removed++;
            for (int required : needs.get(unused.remove())) {
                users[required]--;
                if (users[required] == 0) {
                    unused.add(required);
                }
            }
        }
        return removed;
    }
}
