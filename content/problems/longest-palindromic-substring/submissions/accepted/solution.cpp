class Solution {
public:
    string longestPalindrome(string s) {
        string_view longest;
        for (int center = 0; center < ssize(s); center++) {
            for (string_view found : {expand(s, center, center), expand(s, center, center + 1)}) {
                if (found.size() > longest.size()) {
                    longest = found;
                }
            }
        }
        return string(longest);
    }

private:
    // Returns the longest palindrome around this center.
    static string_view expand(string_view s, int left, int right) {
        while (left >= 0 && right < ssize(s) && s[left] == s[right]) {
            left--;
            right++;
        }
        return s.substr(left + 1, right - left - 1);
    }
};
