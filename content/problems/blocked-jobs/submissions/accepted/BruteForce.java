import java.util.stream.IntStream;

/// Checks all dependencies in each round, and runs the jobs that wait for nothing.
class Solution {
    int[] blockedJobs(int n, int[][] dependencies) {
        boolean[] done = new boolean[n];
        boolean changed = true;
        while (changed) {
            boolean[] waiting = new boolean[n];
            for (int[] pair : dependencies) {
                waiting[pair[0]] |= !done[pair[1]];
            }
            changed = false;
            for (int job = 0; job < n; job++) {
                if (!done[job] && !waiting[job]) {
                    done[job] = true;
                    changed = true;
                }
            }
        }
        return IntStream.range(0, n).filter(job -> !done[job]).toArray();
    }
}
