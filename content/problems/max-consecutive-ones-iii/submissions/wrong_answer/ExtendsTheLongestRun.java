// Wrong: adds `k` to the longest run, although flips can also join runs.
class Solution {
    int longestOnes(int[] nums, int k) {
        int longest = 0;
        int run = 0;
        for (int value : nums) {
            run = value == 1 ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        return Math.min(nums.length, longest + k);
    }
}
