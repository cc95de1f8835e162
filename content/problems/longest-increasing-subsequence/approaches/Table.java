import java.util.Arrays;

class Solution {
    int lengthOfLIS(int[] nums) {
        // length[i]: the longest increasing subsequence that ends at index i
        int[] length = new int[nums.length];
        for (int i = 0; i < nums.length; i++) {
            int before = 0;
            for (int j = 0; j < i; j++) {
                if (nums[j] < nums[i]) {
                    before = Math.max(before, length[j]);
                }
            }
            length[i] = 1 + before;
        }
        return Arrays.stream(length).max().orElseThrow();
    }
}
