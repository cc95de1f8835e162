// Wrong: moves the smaller values to the front, but leaves the equal and larger ones mixed.
class Solution {
    void partition(int[] nums, int pivot) {
        int smaller = 0;
        for (int i = 0; i < nums.length; i++) {
            if (nums[i] < pivot) {
                int kept = nums[i];
                nums[i] = nums[smaller];
                nums[smaller] = kept;
                smaller++;
            }
        }
    }
}
