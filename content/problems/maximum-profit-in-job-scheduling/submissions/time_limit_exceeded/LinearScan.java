// Too slow: walks back job by job to find one that has ended.
class Solution {
    int jobScheduling(int[] startTime, int[] endTime, int[] profit) {
        int n = profit.length;
        Integer[] order = new Integer[n];
        Arrays.setAll(order, i -> i);
        Arrays.sort(order, Comparator.comparingInt(i -> endTime[i]));
        int[] ends = new int[n + 1];
        int[] best = new int[n + 1];
        for (int i = 1; i <= n; i++) {
            int job = order[i - 1];
            int before = i - 1;
            while (ends[before] > startTime[job]) {
                before--;
            }
            ends[i] = endTime[job];
            best[i] = Math.max(best[i - 1], best[before] + profit[job]);
        }
        return best[n];
    }
}
