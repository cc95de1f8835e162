// Follow-up: checks every substring from the outside in: n³ steps.
class Solution {
    String longestPalindrome(String s) {
        String longest = "";
        for (int start = 0; start < s.length(); start++) {
            for (int end = start + 1; end <= s.length(); end++) {
                if (isPalindrome(s, start, end) && end - start > longest.length()) {
                    longest = s.substring(start, end);
                }
            }
        }
        return longest;
    }

    private static boolean isPalindrome(String s, int start, int end) {
        for (int left = start, right = end - 1; left < right; left++, right--) {
            if (s.charAt(left) != s.charAt(right)) {
                return false;
            }
        }
        return true;
    }
}
