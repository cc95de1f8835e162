// Wrong: doesn't reset the match length after a mismatch, so a match can skip values in `nums1`.
class Solution {
    int findLength(int[] nums1, int[] nums2) {
        int[] run = new int[nums2.length + 1];
        int longest = 0;
        for (int value : nums1) {
            for (int j = nums2.length; j > 0; j--) {
                if (value == nums2[j - 1]) {
                    run[j] = run[j - 1] + 1;
                    longest = Math.max(longest, run[j]);
                }
            }
        }
        return longest;
    }
}
