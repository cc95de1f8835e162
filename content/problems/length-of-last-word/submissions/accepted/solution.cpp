class Solution {
public:
    int lengthOfLastWord(string s) {
        int end = ssize(s) - 1;
        while (s[end] == ' ') {
            end--;
        }
        int before = end;
        while (before >= 0 && s[before] != ' ') {
            before--;
        }
        return end - before;
    }
};
