// Wrong: leaves out the value at index `right`.
class NumArray {
    private final long[] before;

    NumArray(int[] nums) {
        before = new long[nums.length + 1];
        for (int i = 0; i < nums.length; i++) {
            before[i + 1] = before[i] + nums[i];
        }
    }

    long sumRange(int left, int right) {
        return before[right] - before[left];
    }
}
