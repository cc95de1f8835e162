class Solution {
public:
    bool isOneEditDistance(string s, string t) {
        int sEnd = ssize(s);
        int tEnd = ssize(t);
        int start = 0;
        while (start < min(sEnd, tEnd) && s[start] == t[start]) {
            start++;
        }
        while (start < min(sEnd, tEnd) && s[sEnd - 1] == t[tEnd - 1]) {
            sEnd--;
            tEnd--;
        }
        return max(sEnd, tEnd) - start == 1;
    }
};
