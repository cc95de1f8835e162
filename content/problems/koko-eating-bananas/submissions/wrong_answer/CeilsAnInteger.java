import java.util.Arrays;

// Wrong: rounds each pile's hours down instead of up.
class Solution {
    int minEatingSpeed(int[] piles, int h) {
        int low = 1;
        int high = Arrays.stream(piles).max().orElseThrow();
        while (low < high) {
            int rate = (low + high) / 2;
            long needed = 0;
            for (int backlog : piles) {
                needed += (long) Math.ceil(backlog / rate);
            }
            if (needed <= h) {
                high = rate;
            } else {
                low = rate + 1;
            }
        }
        return low;
    }
}
