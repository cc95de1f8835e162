import java.util.stream.IntStream;

// Too slow: checks all dependencies in each round, and a long chain needs one round per job.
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
