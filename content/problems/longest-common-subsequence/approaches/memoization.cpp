class Solution {
public:
    int longestCommonSubsequence(string text1, string text2) {
        cache.assign(text1.size() + 1, vector<optional<int>>(text2.size() + 1));
        return lcs(text1, text2, text1.size(), text2.size());
    }

private:
    vector<vector<optional<int>>> cache;

    // The length of the longest common subsequence of the prefixes with lengths i and j.
    int lcs(const string& text1, const string& text2, int i, int j) {
        if (i == 0 || j == 0) {
            return 0;
        }
        if (cache[i][j].has_value()) {
            return *cache[i][j];
        }
        if (text1[i - 1] == text2[j - 1]) {
            cache[i][j] = 1 + lcs(text1, text2, i - 1, j - 1);
        } else {
            cache[i][j] = max(lcs(text1, text2, i - 1, j), lcs(text1, text2, i, j - 1));
        }
        return *cache[i][j];
    }
};
