class Solution {
    int lengthOfLIS(int[] nums) {
        int longest = 0;
        for (int i = 0; i < nums.length; i++) {
            longest = Math.max(longest, length(nums, i));
        }
        return longest;
    }

    /// The length of the longest increasing subsequence that ends at index i.
    private static int length(int[] nums, int i) {
        int before = 0;
        for (int j = 0; j < i; j++) {
            if (nums[j] < nums[i]) {
                before = Math.max(before, length(nums, j));
            }
        }
        return 1 + before;
    }
}
