import java.util.Arrays;

class Solution {
    int search(int[] nums, int target) {
        int n = nums.length;
        int low = 0;
        int high = n;
        while (low < high) {
            int mid = low + (high - low) / 2;
            if (nums[mid] > nums[n - 1]) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        int boundary = low; // the index of the minimum

        boolean inFirstPart = n > 0 && target > nums[n - 1];
        int start = inFirstPart ? 0 : boundary;
        int end = inFirstPart ? boundary : n;
        int i = Arrays.binarySearch(nums, start, end, target);
        return i >= 0 ? i : -1;
    }
}
