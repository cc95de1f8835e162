class Solution {
public:
    bool isInterleave(string s1, string s2, string s3) {
        if (s1.size() + s2.size() != s3.size()) {
            return false;
        }
        vector<bool> works(s2.size() + 1); // for the first i letters of s1
        for (int i = 0; i <= ssize(s1); i++) {
            for (int j = 0; j <= ssize(s2); j++) {
                bool fromFirst = i > 0 && works[j] && s1[i - 1] == s3[i + j - 1];
                bool fromSecond = j > 0 && works[j - 1] && s2[j - 1] == s3[i + j - 1];
                works[j] = i + j == 0 || fromFirst || fromSecond;
            }
        }
        return works.back();
    }
};
