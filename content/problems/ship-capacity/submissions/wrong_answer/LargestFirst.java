import java.util.Arrays;
import java.util.PriorityQueue;

// Wrong: loads the heaviest packages first instead of keeping them in order.
class Solution {
    long shipWithinDays(int[] weights, int days) {
        int[] sorted = weights.clone();
        Arrays.sort(sorted);
        var loads = new PriorityQueue<Long>();
        for (int night = 0; night < days; night++) {
            loads.add(0L);
        }
        long largest = 0;
        for (int i = sorted.length - 1; i >= 0; i--) {
            long load = loads.remove() + sorted[i];
            largest = Math.max(largest, load);
            loads.add(load);
        }
        return largest;
    }
}
