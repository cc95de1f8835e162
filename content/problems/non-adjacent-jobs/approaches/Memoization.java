class Solution {
    long rob(int[] nums) {
        return best(nums, nums.length, new Long[nums.length + 1]);
    }

    /// The best total for the first i houses.
    private static long best(int[] nums, int i, Long[] cache) {
        if (i <= 0) {
            return 0;
        }
        if (cache[i] == null) {
            cache[i] = Math.max(best(nums, i - 1, cache), best(nums, i - 2, cache) + nums[i - 1]);
        }
        return cache[i];
    }
}
