import java.util.Arrays;

// Too slow: goes from each capacity to the next that changes anything, which are far too many.
class Solution {
    long shipWithinDays(int[] weights, int days) {
        long capacity = Arrays.stream(weights).max().orElseThrow();
        while (true) {
            int needed = 1;
            long load = 0;
            long next = Long.MAX_VALUE;
            for (int size : weights) {
                if (load + size > capacity) {
                    next = Math.min(next, load + size);
                    needed++;
                    load = 0;
                }
                load += size;
            }
            if (needed <= days) {
                return capacity;
            }
            capacity = next;
        }
    }
}
