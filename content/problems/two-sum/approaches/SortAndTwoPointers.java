import java.util.Arrays;
import java.util.Comparator;

class Solution {
    int[] twoSum(int[] nums, int target) {
        Integer[] indices = new Integer[nums.length]; // an int[] can't be sorted with a comparator
        Arrays.setAll(indices, i -> i);
        Arrays.sort(indices, Comparator.comparingInt(i -> nums[i]));
        int left = 0;
        int right = nums.length - 1;
        while (left < right) {
            int i = indices[left];
            int j = indices[right];
            long total = (long) nums[i] + nums[j];
            if (total < target) {
                left++;
            } else if (total > target) {
                right--;
            } else {
                return new int[] {Math.min(i, j), Math.max(i, j)};
            }
        }
        throw new IllegalArgumentException("no pair adds up to " + target);
    }
}
