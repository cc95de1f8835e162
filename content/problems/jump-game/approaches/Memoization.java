class Solution {
    private Boolean[] cache;

    boolean canJump(int[] nums) {
        cache = new Boolean[nums.length];
        return reachesEnd(nums, 0);
    }

    /// Whether you can get from index i to the last index.
    private boolean reachesEnd(int[] nums, int i) {
        int last = nums.length - 1;
        if (i == last) {
            return true;
        }
        if (cache[i] != null) {
            return cache[i];
        }
        boolean reaches = false;
        for (int j = i + 1; j <= Math.min(i + nums[i], last); j++) {
            if (reachesEnd(nums, j)) {
                reaches = true;
                break;
            }
        }
        cache[i] = reaches;
        return reaches;
    }
}
