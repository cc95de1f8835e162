class Solution {
    int rob(int[] nums) {
        int n = nums.length;
        return n == 1 ? nums[0] : Math.max(line(nums, 0, n - 1), line(nums, 1, n));
    }

    private static int line(int[] nums, int start, int end) {
        int[] best = new int[end + 2]; // best[i]: the best total for the houses from i to end - 1
        for (int i = end - 1; i >= start; i--) {
            best[i] = Math.max(best[i + 1], nums[i] + best[i + 2]);
        }
        return best[start];
    }
}
