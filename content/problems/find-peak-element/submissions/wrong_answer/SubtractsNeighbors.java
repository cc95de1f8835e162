// Wrong: compares neighbors by subtracting them, which can overflow.
class Solution {
    int findPeakElement(int[] nums) {
        int low = 0;
        int high = nums.length - 1;
        while (low < high) {
            int middle = (low + high) / 2;
            if (nums[middle + 1] - nums[middle] > 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
