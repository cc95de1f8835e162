// Solves each index only once, but tries up to n jumps from there: n² steps.
class Solution {
    boolean canJump(int[] nums) {
        boolean[] leadsToEnd = new boolean[nums.length];
        leadsToEnd[nums.length - 1] = true;
        for (int i = nums.length - 2; i >= 0; i--) {
            int last = Math.min(nums.length - 1, i + nums[i]);
            for (int next = i + 1; next <= last && !leadsToEnd[i]; next++) {
                leadsToEnd[i] = leadsToEnd[next];
            }
        }
        return leadsToEnd[0];
    }
}
