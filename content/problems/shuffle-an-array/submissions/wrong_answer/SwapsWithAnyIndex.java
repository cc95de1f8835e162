// Wrong: swaps each element with any index in the array, which makes some orders more likely than
// others.
import java.util.*;

class Solution {
    private final Random random = new Random();
    private final int[] original;

    Solution(int[] nums) {
        original = nums.clone();
    }

    int[] reset() {
        return original.clone();
    }

    int[] shuffle() {
        int[] values = original.clone();
        for (int i = 0; i < values.length; i++) {
            int j = random.nextInt(values.length);
            int chosen = values[j];
            values[j] = values[i];
            values[i] = chosen;
        }
        return values;
    }
}
