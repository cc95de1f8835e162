class Solution {
    boolean canJump(int[] nums) {
        return reachesEnd(nums, 0);
    }

    /// Whether you can get from index i to the last index.
    private static boolean reachesEnd(int[] nums, int i) {
        int last = nums.length - 1;
        if (i == last) {
            return true;
        }
        for (int j = i + 1; j <= Math.min(i + nums[i], last); j++) {
            if (reachesEnd(nums, j)) {
                return true;
            }
        }
        return false;
    }
}
