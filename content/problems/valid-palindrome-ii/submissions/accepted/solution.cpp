class Solution {
public:
    bool validPalindrome(string s) {
        for (int left = 0, right = ssize(s) - 1; left < right; left++, right--) {
            if (s[left] != s[right]) {
                return isPalindrome(s, left + 1, right) || isPalindrome(s, left, right - 1);
            }
        }
        return true;
    }

private:
    static bool isPalindrome(const string& s, int left, int right) {
        for (; left < right; left++, right--) {
            if (s[left] != s[right]) {
                return false;
            }
        }
        return true;
    }
};
