class Solution {
    String longestPalindrome(String s) {
        String longest = "";
        for (int first = 0; first < s.length(); first++) {
            // Only substrings longer than the best so far.
            for (int last = first + longest.length(); last < s.length(); last++) {
                if (isPalindrome(s, first, last)) {
                    longest = s.substring(first, last + 1);
                }
            }
        }
        return longest;
    }

    /// Whether the characters from `first` to `last` form a palindrome.
    private static boolean isPalindrome(String s, int first, int last) {
        if (first >= last) {
            return true;
        }
        return s.charAt(first) == s.charAt(last) && isPalindrome(s, first + 1, last - 1);
    }
}
