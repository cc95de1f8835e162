class Solution {
public:
    bool isMatch(string s, string p) {
        int n = ssize(s);
        int m = ssize(p);
        vector matches(n + 1, vector<char>(m + 1)); // for each pair of suffixes
        matches[n][m] = true;
        for (int i = n; i >= 0; i--) {
            for (int j = m - 1; j >= 0; j--) {
                bool first = i < n && (p[j] == '.' || p[j] == s[i]);
                if (j + 1 < m && p[j + 1] == '*') {
                    matches[i][j] = matches[i][j + 2] || (first && matches[i + 1][j]);
                } else {
                    matches[i][j] = first && matches[i + 1][j + 1];
                }
            }
        }
        return matches[0][0];
    }
};
