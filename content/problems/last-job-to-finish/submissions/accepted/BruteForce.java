/// Scans all workers for each job.
class Solution {
    int finishTime(int[] durations, int k) {
        int[] freeAt = new int[k];
        int latest = 0;
        for (int duration : durations) {
            int first = 0;
            for (int worker = 1; worker < k; worker++) {
                if (freeAt[worker] < freeAt[first]) {
                    first = worker;
                }
            }
            freeAt[first] += duration;
            latest = Math.max(latest, freeAt[first]);
        }
        return latest;
    }
}
