class Solution {
    int countSubstrings(String s) {
        Boolean[][] cache = new Boolean[s.length()][s.length()];
        int count = 0;
        for (int last = 0; last < s.length(); last++) {
            for (int first = 0; first <= last; first++) {
                if (isPalindrome(s, first, last, cache)) {
                    count++;
                }
            }
        }
        return count;
    }

    /// Whether the letters from index first through last form a palindrome.
    private static boolean isPalindrome(String s, int first, int last, Boolean[][] cache) {
        if (first >= last) {
            return true;
        }
        if (cache[first][last] == null) {
            boolean endsMatch = s.charAt(first) == s.charAt(last);
            cache[first][last] = endsMatch && isPalindrome(s, first + 1, last - 1, cache);
        }
        return cache[first][last];
    }
}
