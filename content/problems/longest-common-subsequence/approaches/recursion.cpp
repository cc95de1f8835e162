class Solution {
public:
    int longestCommonSubsequence(string text1, string text2) {
        return lcs(text1, text2, text1.size(), text2.size());
    }

private:
    // The length of the longest common subsequence of the prefixes with lengths i and j.
    static int lcs(const string& text1, const string& text2, int i, int j) {
        if (i == 0 || j == 0) {
            return 0;
        }
        if (text1[i - 1] == text2[j - 1]) {
            return 1 + lcs(text1, text2, i - 1, j - 1);
        }
        return max(lcs(text1, text2, i - 1, j), lcs(text1, text2, i, j - 1));
    }
};
