// Wrong: allows an empty subarray, so it returns 0 when all values are negative.
class Solution {
    int maxSubarraySumCircular(int[] nums) {
        int total = 0;
        int maxEnding = 0;
        int minEnding = 0;
        int largest = Integer.MIN_VALUE;
        int smallest = Integer.MAX_VALUE;
        for (int value : nums) {
            total += value;
            maxEnding = Math.max(value, maxEnding + value);
            minEnding = Math.min(value, minEnding + value);
            largest = Math.max(largest, maxEnding);
            smallest = Math.min(smallest, minEnding);
        }
        return Math.max(largest, total - smallest);
    }
}
