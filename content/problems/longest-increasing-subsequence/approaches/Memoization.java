class Solution {
    private Integer[] cache;

    int lengthOfLIS(int[] nums) {
        cache = new Integer[nums.length];
        int longest = 0;
        for (int i = 0; i < nums.length; i++) {
            longest = Math.max(longest, length(nums, i));
        }
        return longest;
    }

    /// The length of the longest increasing subsequence that ends at index i.
    private int length(int[] nums, int i) {
        if (cache[i] != null) {
            return cache[i];
        }
        int before = 0;
        for (int j = 0; j < i; j++) {
            if (nums[j] < nums[i]) {
                before = Math.max(before, length(nums, j));
            }
        }
        cache[i] = 1 + before;
        return cache[i];
    }
}
