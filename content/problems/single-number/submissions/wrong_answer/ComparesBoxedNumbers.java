import java.util.Arrays;

// Wrong: compares values by identity instead of equality, which only works for small integers.
class Solution {
    int singleNumber(int[] nums) {
        Integer[] sorted = Arrays.stream(nums).boxed().toArray(Integer[]::new);
        Arrays.sort(sorted);
        for (int i = 0; i + 1 < sorted.length; i += 2) {
            if (sorted[i] != sorted[i + 1]) {
                return sorted[i];
            }
        }
        return sorted[sorted.length - 1];
    }
}
