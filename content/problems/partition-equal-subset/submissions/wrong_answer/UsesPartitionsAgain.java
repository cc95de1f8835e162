import java.util.Arrays;

// Wrong: can use the same element more than once.
class Solution {
    boolean canPartition(int[] nums) {
        int total = Arrays.stream(nums).sum();
        if (total % 2 != 0) {
            return false;
        }
        boolean[] reachable = new boolean[total / 2 + 1];
        reachable[0] = true;
        for (int num : nums) {
            for (int sum = num; sum <= total / 2; sum++) {
                reachable[sum] |= reachable[sum - num];
            }
        }
        return reachable[total / 2];
    }
}
