// Wrong: fills a gap with the last element without checking whether that one equals `val`, too.
class Solution {
    int removeElement(int[] nums, int val) {
        int length = nums.length;
        for (int i = 0; i < length; i++) {
            if (nums[i] == val) {
                length--;
                nums[i] = nums[length];
            }
        }
        return length;
    }
}
