// Follow-up: tries both signs for every number: 2ⁿ steps.
class Solution {
    int findTargetSumWays(int[] nums, int target) {
        return ways(nums, 0, target);
    }

    private static int ways(int[] nums, int i, int rest) {
        if (i == nums.length) {
            return rest == 0 ? 1 : 0;
        }
        return ways(nums, i + 1, rest - nums[i]) + ways(nums, i + 1, rest + nums[i]);
    }
}
