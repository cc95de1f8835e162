// Compares by subtraction, which overflows for values that are far apart.
class Solution {
    int findMin(int[] nums) {
        int low = 0;
        int high = nums.length - 1;
        while (low < high) {
            int mid = (low + high) / 2;
            if (nums[mid] - nums[high] > 0) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        return nums[low];
    }
}
