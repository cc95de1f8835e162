// Wrong: only checks pairs of adjacent elements.
class Solution {
    int[] twoSum(int[] nums, int target) {
        for (int i = 0; i + 1 < nums.length; i++) {
            if (nums[i] + nums[i + 1] == target) {
                return new int[] {i, i + 1};
            }
        }
        return new int[] {0, nums.length - 1};
    }
}
