class Solution {
public:
    string longestPalindrome(string s) {
        int n = s.size();
        // Stays true where first >= last.
        vector<vector<bool>> isPalindrome(n, vector<bool>(n, true));
        string longest = s.substr(0, 1);
        for (int length = 2; length <= n; length++) {
            for (int first = 0; first + length <= n; first++) {
                int last = first + length - 1;
                isPalindrome[first][last] =
                        s[first] == s[last] && isPalindrome[first + 1][last - 1];
                if (isPalindrome[first][last] && length > ssize(longest)) {
                    longest = s.substr(first, length);
                }
            }
        }
        return longest;
    }
};
