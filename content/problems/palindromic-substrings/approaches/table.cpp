class Solution {
public:
    int countSubstrings(string s) {
        int n = s.size();
        // Stays true where first >= last.
        vector<vector<bool>> isPalindrome(n, vector<bool>(n, true));
        int count = n; // the single letters
        for (int length = 2; length <= n; length++) {
            for (int first = 0; first + length <= n; first++) {
                int last = first + length - 1;
                isPalindrome[first][last] =
                        s[first] == s[last] && isPalindrome[first + 1][last - 1];
                if (isPalindrome[first][last]) {
                    count++;
                }
            }
        }
        return count;
    }
};
