import java.util.Arrays;

// Wrong: compares numbers by identity instead of value, so it misses larger duplicates.
class Solution {
    boolean containsDuplicate(int[] nums) {
        Integer[] sorted = Arrays.stream(nums).boxed().sorted().toArray(Integer[]::new);
        for (int i = 1; i < sorted.length; i++) {
            if (sorted[i] == sorted[i - 1]) {
                return true;
            }
        }
        return false;
    }
}
