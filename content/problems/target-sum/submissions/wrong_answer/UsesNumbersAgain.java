import java.util.Arrays;

// Wrong: can use the same number more than once.
class Solution {
    int findTargetSumWays(int[] nums, int target) {
        int twice = Arrays.stream(nums).sum() + target;
        if (twice < 0 || twice % 2 == 1) {
            return 0;
        }
        int[] ways = new int[twice / 2 + 1];
        ways[0] = 1;
        for (int num : nums) {
            for (int sum = num; sum <= twice / 2; sum++) {
                ways[sum] += ways[sum - num];
            }
        }
        return ways[twice / 2];
    }
}
