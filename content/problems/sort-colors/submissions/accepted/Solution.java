class Solution {
    void sortColors(int[] nums) {
        int low = 0; // everything before this index is 0
        int next = 0; // everything from low up to this index is 1
        int high = nums.length; // everything from this index on is 2
        while (next < high) {
            if (nums[next] == 0) {
                swap(nums, low++, next++);
            } else if (nums[next] == 2) {
                swap(nums, next, --high); // don't advance: the new value is unchecked
            } else {
                next++;
            }
        }
    }

    private static void swap(int[] nums, int i, int j) {
        int temp = nums[i];
        nums[i] = nums[j];
        nums[j] = temp;
    }
}
