class Solution {
    private Long[] cache;

    long maxSubArray(int[] nums) {
        cache = new Long[nums.length];
        long best = nums[0];
        for (int i = 0; i < nums.length; i++) {
            best = Math.max(best, ending(nums, i));
        }
        return best;
    }

    /// The largest sum of a subarray that ends at index i.
    private long ending(int[] nums, int i) {
        if (i == 0) {
            return nums[0];
        }
        if (cache[i] == null) {
            cache[i] = Math.max(nums[i], ending(nums, i - 1) + nums[i]);
        }
        return cache[i];
    }
}
