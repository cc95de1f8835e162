import java.util.Arrays;

class Solution {
    long maxSubArray(int[] nums) {
        // The largest sum of a subarray that ends at each index.
        long[] ending = new long[nums.length];
        ending[0] = nums[0];
        for (int i = 1; i < nums.length; i++) {
            ending[i] = Math.max(nums[i], ending[i - 1] + nums[i]);
        }
        return Arrays.stream(ending).max().orElseThrow();
    }
}
