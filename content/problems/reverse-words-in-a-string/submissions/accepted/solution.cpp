class Solution {
public:
    string reverseWords(string s) {
        string result;
        int end = ssize(s); // just past the current word
        for (int i = ssize(s) - 1; i >= 0; i--) {
            if (s[i] == ' ') {
                end = i;
            } else if (i == 0 || s[i - 1] == ' ') {
                if (!result.empty()) {
                    result += ' ';
                }
                result.append(s, i, end - i);
            }
        }
        return result;
    }
};
