class Solution {
public:
    bool isSubsequence(string s, string t) {
        int matched = 0;
        for (int i = 0; i < ssize(t) && matched < ssize(s); i++) {
            if (t[i] == s[matched]) {
                matched++;
            }
        }
        return matched == ssize(s);
    }
};
