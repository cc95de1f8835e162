// Wrong: tracks only the largest running product, although a negative number can turn the smallest
// one into the largest.
class Solution {
    int maxProduct(int[] nums) {
        int largest = nums[0];
        int best = nums[0];
        for (int i = 1; i < nums.length; i++) {
            largest = Math.max(nums[i], largest * nums[i]);
            best = Math.max(best, largest);
        }
        return best;
    }
}
