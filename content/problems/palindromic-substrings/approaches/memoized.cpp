class Solution {
public:
    int countSubstrings(string s) {
        int n = s.size();
        vector<vector<optional<bool>>> cache(n, vector<optional<bool>>(n));
        int count = 0;
        for (int last = 0; last < n; last++) {
            for (int first = 0; first <= last; first++) {
                if (isPalindrome(s, first, last, cache)) {
                    count++;
                }
            }
        }
        return count;
    }

private:
    // Whether the letters from index first through last form a palindrome.
    static bool isPalindrome(
            const string& s, int first, int last, vector<vector<optional<bool>>>& cache) {
        if (first >= last) {
            return true;
        }
        if (!cache[first][last].has_value()) {
            cache[first][last] = s[first] == s[last] && isPalindrome(s, first + 1, last - 1, cache);
        }
        return *cache[first][last];
    }
};
