import java.util.Arrays;

// Wrong: picks values from anywhere in the array instead of a contiguous subarray.
class Solution {
    int longestSubarray(int[] nums, int limit) {
        Arrays.sort(nums);
        int left = 0;
        for (int value : nums) {
            if (value - nums[left] > limit) {
                left++;
            }
        }
        return nums.length - left;
    }
}
