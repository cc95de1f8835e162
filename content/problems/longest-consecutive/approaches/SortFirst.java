import java.util.Arrays;

class Solution {
    int longestConsecutive(int[] nums) {
        int[] sorted = nums.clone();
        Arrays.sort(sorted);
        int longest = 0;
        int length = 0;
        for (int i = 0; i < sorted.length; i++) {
            if (i > 0 && sorted[i] == sorted[i - 1]) {
                continue;
            }
            boolean isNext = i > 0 && sorted[i] - 1 == sorted[i - 1];
            length = isNext ? length + 1 : 1;
            longest = Math.max(longest, length);
        }
        return longest;
    }
}
