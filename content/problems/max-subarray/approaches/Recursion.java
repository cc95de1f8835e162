class Solution {
    long maxSubArray(int[] nums) {
        long best = nums[0];
        for (int i = 0; i < nums.length; i++) {
            best = Math.max(best, ending(nums, i));
        }
        return best;
    }

    /// The largest sum of a subarray that ends at index i.
    private static long ending(int[] nums, int i) {
        if (i == 0) {
            return nums[0];
        }
        return Math.max(nums[i], ending(nums, i - 1) + nums[i]);
    }
}
