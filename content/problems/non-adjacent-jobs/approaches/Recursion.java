class Solution {
    long rob(int[] nums) {
        return best(nums, nums.length);
    }

    /// The best total for the first i houses.
    private static long best(int[] nums, int i) {
        if (i <= 0) {
            return 0;
        }
        return Math.max(best(nums, i - 1), best(nums, i - 2) + nums[i - 1]);
    }
}
