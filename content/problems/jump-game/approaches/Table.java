class Solution {
    boolean canJump(int[] nums) {
        int last = nums.length - 1;
        // Whether you can get from each index to the last one.
        boolean[] reachesEnd = new boolean[nums.length];
        reachesEnd[last] = true;
        for (int i = last - 1; i >= 0; i--) {
            for (int j = i + 1; j <= Math.min(i + nums[i], last); j++) {
                if (reachesEnd[j]) {
                    reachesEnd[i] = true;
                    break;
                }
            }
        }
        return reachesEnd[0];
    }
}
