// Wrong: gives the first index one extra unit of weight, and the last index one too few.
import java.util.*;

class Solution {
    private final Random random = new Random();
    private final int[] prefixSums;
    private int total;

    Solution(int[] w) {
        prefixSums = new int[w.length];
        for (int i = 0; i < w.length; i++) {
            total += w[i];
            prefixSums[i] = total;
        }
    }

    int pickIndex() {
        int ticket = random.nextInt(total);
        int low = 0;
        int high = prefixSums.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (prefixSums[middle] >= ticket) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
