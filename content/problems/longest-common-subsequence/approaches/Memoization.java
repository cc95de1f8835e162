class Solution {
    private Integer[][] cache;

    int longestCommonSubsequence(String text1, String text2) {
        cache = new Integer[text1.length() + 1][text2.length() + 1];
        return lcs(text1, text2, text1.length(), text2.length());
    }

    /// The length of the longest common subsequence of the prefixes with lengths i and j.
    private int lcs(String text1, String text2, int i, int j) {
        if (i == 0 || j == 0) {
            return 0;
        }
        if (cache[i][j] != null) {
            return cache[i][j];
        }
        if (text1.charAt(i - 1) == text2.charAt(j - 1)) {
            cache[i][j] = 1 + lcs(text1, text2, i - 1, j - 1);
        } else {
            cache[i][j] = Math.max(lcs(text1, text2, i - 1, j), lcs(text1, text2, i, j - 1));
        }
        return cache[i][j];
    }
}
