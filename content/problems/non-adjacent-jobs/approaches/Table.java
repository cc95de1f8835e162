class Solution {
    long rob(int[] nums) {
        long[] best = new long[nums.length + 1]; // best[i]: the best total for the first i houses
        best[1] = nums[0];
        for (int i = 2; i <= nums.length; i++) {
            best[i] = Math.max(best[i - 1], best[i - 2] + nums[i - 1]);
        }
        return best[nums.length];
    }
}
