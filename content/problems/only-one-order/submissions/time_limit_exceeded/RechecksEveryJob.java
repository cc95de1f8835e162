import java.util.ArrayList;
import java.util.List;

// Too slow: checks all dependencies again for each job that it runs.
class Solution {
    boolean hasOnlyOneOrder(int n, int[][] dependencies) {
        boolean[] done = new boolean[n];
        for (int step = 0; step < n; step++) {
            boolean[] waiting = new boolean[n];
            for (int[] pair : dependencies) {
                waiting[pair[0]] |= !done[pair[1]];
            }
            List<Integer> ready = new ArrayList<>();
            for (int job = 0; job < n; job++) {
                if (!done[job] && !waiting[job]) {
                    ready.add(job);
                }
            }
            if (ready.size() > 1) {
                return false;
            }
            done[ready.getFirst()] = true;
        }
        return true;
    }
}
