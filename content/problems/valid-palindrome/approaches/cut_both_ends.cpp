class Solution {
public:
    bool isPalindrome(string s) {
        string text;
        for (unsigned char c : s) {
            if (isalnum(c)) {
                text += tolower(c);
            }
        }
        while (text.size() > 1) {
            if (text.front() != text.back()) {
                return false;
            }
            text = text.substr(1, text.size() - 2);
        }
        return true;
    }
};
