// Wrong: robs either all even or all odd houses, although skipping two in a row can pay more.
class Solution {
    long rob(int[] nums) {
        long[] totals = new long[2];
        for (int i = 0; i < nums.length; i++) {
            totals[i % 2] += nums[i];
        }
        return Math.max(totals[0], totals[1]);
    }
}
