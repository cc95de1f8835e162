class Solution {
    boolean canJump(int[] nums) {
        int goal = nums.length - 1; // the nearest index that leads to the end
        for (int i = nums.length - 2; i >= 0; i--) {
            if (i + nums[i] >= goal) {
                goal = i;
            }
        }
        return goal == 0;
    }
}
