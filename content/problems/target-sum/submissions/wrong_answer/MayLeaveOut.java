// Wrong: also counts ways that skip numbers instead of giving each one a sign.
class Solution {
    int findTargetSumWays(int[] nums, int target) {
        return ways(nums, 0, target);
    }

    private static int ways(int[] nums, int i, int rest) {
        if (i == nums.length) {
            return rest == 0 ? 1 : 0;
        }
        return ways(nums, i + 1, rest)
                + ways(nums, i + 1, rest - nums[i])
                + ways(nums, i + 1, rest + nums[i]);
    }
}
