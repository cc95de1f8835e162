// Wrong: computes the smallest running product from the already updated largest one, so it can use
// an element twice.
class Solution {
    int maxProduct(int[] nums) {
        int largest = nums[0];
        int smallest = nums[0];
        int best = nums[0];
        for (int i = 1; i < nums.length; i++) {
            largest = Math.max(nums[i], Math.max(largest * nums[i], smallest * nums[i]));
            smallest = Math.min(nums[i], Math.min(largest * nums[i], smallest * nums[i]));
            best = Math.max(best, largest);
        }
        return best;
    }
}
