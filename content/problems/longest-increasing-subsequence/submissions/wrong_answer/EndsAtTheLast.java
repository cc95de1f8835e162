import java.util.Arrays;

// Wrong: only considers subsequences that end with the last element.
class Solution {
    int lengthOfLIS(int[] nums) {
        int[] length = new int[nums.length];
        Arrays.fill(length, 1);
        for (int i = 0; i < nums.length; i++) {
            for (int j = 0; j < i; j++) {
                if (nums[j] < nums[i]) {
                    length[i] = Math.max(length[i], length[j] + 1);
                }
            }
        }
        return length[nums.length - 1];
    }
}
