class Solution {
    private Boolean[][] cache;

    String longestPalindrome(String s) {
        cache = new Boolean[s.length()][s.length()];
        String longest = "";
        for (int first = 0; first < s.length(); first++) {
            for (int last = first + longest.length(); last < s.length(); last++) {
                if (isPalindrome(s, first, last)) {
                    longest = s.substring(first, last + 1);
                }
            }
        }
        return longest;
    }

    /// Whether the characters from `first` to `last` form a palindrome.
    private boolean isPalindrome(String s, int first, int last) {
        if (first >= last) {
            return true;
        }
        if (cache[first][last] == null) {
            cache[first][last] =
                    s.charAt(first) == s.charAt(last) && isPalindrome(s, first + 1, last - 1);
        }
        return cache[first][last];
    }
}
