// Rotates the array back by one position at a time, and moves all values each time.
class Solution {
    int findMin(int[] nums) {
        while (nums[0] > nums[nums.length - 1]) {
            int first = nums[0];
            System.arraycopy(nums, 1, nums, 0, nums.length - 1);
            nums[nums.length - 1] = first;
        }
        return nums[0];
    }
}
