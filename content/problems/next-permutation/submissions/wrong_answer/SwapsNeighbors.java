import java.util.Arrays;

// Wrong: swaps the pivot with the largest value after it instead of the next larger one.
class Solution {
    void nextPermutation(int[] nums) {
        int i = nums.length - 1;
        while (i > 0 && nums[i - 1] >= nums[i]) {
            i--;
        }
        if (i > 0) {
            int saved = nums[i];
            nums[i] = nums[i - 1];
            nums[i - 1] = saved;
        }
        Arrays.sort(nums, i, nums.length);
    }
}
