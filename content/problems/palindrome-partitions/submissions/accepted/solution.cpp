class Solution {
public:
    int palindromePartitions(string text) {
        int n = ssize(text);
        // fewest[i]: minimum number of palindromes in the first i letters.
        vector<int> fewest(n + 1);
        // Whether the text from each start to the current end is a palindrome. Empty text is.
        vector<char> palindrome(n + 1, true);
        for (int end = 0; end < n; end++) {
            fewest[end + 1] = n;
            for (int start = 0; start <= end; start++) {
                palindrome[start] = text[start] == text[end] && palindrome[start + 1];
                if (palindrome[start]) {
                    fewest[end + 1] = min(fewest[end + 1], fewest[start] + 1);
                }
            }
        }
        return fewest[n];
    }
};
