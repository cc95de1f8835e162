// Wrong: moves the 0s to the front, and leaves the 1s and 2s mixed.
class Solution {
    void sortColors(int[] nums) {
        int low = 0;
        for (int i = 0; i < nums.length; i++) {
            if (nums[i] == 0) {
                nums[i] = nums[low];
                nums[low++] = 0;
            }
        }
    }
}
