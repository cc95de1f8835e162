// Wrong: moves the nonzero values to the front, but doesn't fill the rest with zeros.
class Solution {
    void moveZeroes(int[] nums) {
        int write = 0;
        for (int id : nums) {
            if (id != 0) {
                nums[write++] = id;
            }
        }
    }
}
