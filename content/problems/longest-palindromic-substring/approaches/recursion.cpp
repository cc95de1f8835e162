class Solution {
public:
    string longestPalindrome(string s) {
        string longest;
        for (int first = 0; first < ssize(s); first++) {
            // Only substrings longer than the best so far.
            for (int last = first + ssize(longest); last < ssize(s); last++) {
                if (isPalindrome(s, first, last)) {
                    longest = s.substr(first, last - first + 1);
                }
            }
        }
        return longest;
    }

private:
    // Whether the characters from `first` to `last` form a palindrome.
    static bool isPalindrome(const string& s, int first, int last) {
        if (first >= last) {
            return true;
        }
        return s[first] == s[last] && isPalindrome(s, first + 1, last - 1);
    }
};
