// Wrong: treats a 0 at the start of the array as a duplicate and drops it.
class Solution {
    int removeDuplicates(int[] nums) {
        int write = 0;
        int last = 0;
        for (int num : nums) {
            if (num != last) {
                nums[write++] = num;
                last = num;
            }
        }
        return write;
    }
}
