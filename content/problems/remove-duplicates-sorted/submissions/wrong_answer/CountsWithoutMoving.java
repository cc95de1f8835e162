// Wrong: counts the distinct values, but leaves the caller's array unchanged.
class Solution {
    int removeDuplicates(int[] nums) {
        int different = 0;
        for (int i = 0; i < nums.length; i++) {
            if (i == 0 || nums[i] != nums[i - 1]) {
                different++;
            }
        }
        return different;
    }
}
