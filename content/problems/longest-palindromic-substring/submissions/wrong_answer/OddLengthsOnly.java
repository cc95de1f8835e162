// Wrong: misses palindromes of even length.
class Solution {
    String longestPalindrome(String s) {
        String longest = "";
        for (int center = 0; center < s.length(); center++) {
            int reach = 0;
            while (center - reach >= 0
                    && center + reach < s.length()
                    && s.charAt(center - reach) == s.charAt(center + reach)) {
                reach++;
            }
            if (2 * reach - 1 > longest.length()) {
                longest = s.substring(center - reach + 1, center + reach);
            }
        }
        return longest;
    }
}
