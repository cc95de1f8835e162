class Solution {
public:
    string longestPalindrome(string s) {
        cache.assign(s.size(), vector<optional<bool>>(s.size()));
        string longest;
        for (int first = 0; first < ssize(s); first++) {
            for (int last = first + ssize(longest); last < ssize(s); last++) {
                if (isPalindrome(s, first, last)) {
                    longest = s.substr(first, last - first + 1);
                }
            }
        }
        return longest;
    }

private:
    vector<vector<optional<bool>>> cache;

    // Whether the characters from `first` to `last` form a palindrome.
    bool isPalindrome(const string& s, int first, int last) {
        if (first >= last) {
            return true;
        }
        if (!cache[first][last].has_value()) {
            cache[first][last] = s[first] == s[last] && isPalindrome(s, first + 1, last - 1);
        }
        return *cache[first][last];
    }
};
