// Wrong: allows an empty subarray, so it returns 0 when all numbers are negative.
class Solution {
    long maxSubArray(int[] nums) {
        long best = 0;
        long ending = 0;
        for (int num : nums) {
            ending = Math.max(0, ending + num);
            best = Math.max(best, ending);
        }
        return best;
    }
}
