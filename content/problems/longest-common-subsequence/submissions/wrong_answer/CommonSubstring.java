// Wrong: finds the longest common substring, which can't skip characters.
class Solution {
    int longestCommonSubsequence(String text1, String text2) {
        int longest = 0;
        int[][] length = new int[text1.length() + 1][text2.length() + 1];
        for (int i = 1; i <= text1.length(); i++) {
            for (int j = 1; j <= text2.length(); j++) {
                if (text1.charAt(i - 1) == text2.charAt(j - 1)) {
                    length[i][j] = length[i - 1][j - 1] + 1;
                    longest = Math.max(longest, length[i][j]);
                }
            }
        }
        return longest;
    }
}
