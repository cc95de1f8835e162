// Wrong: misses palindromes of even length.
class Solution {
    int countSubstrings(String s) {
        int count = 0;
        for (int center = 0; center < s.length(); center++) {
            for (int reach = 0; reach <= center && center + reach < s.length(); reach++) {
                if (s.charAt(center - reach) != s.charAt(center + reach)) {
                    break;
                }
                count++;
            }
        }
        return count;
    }
}
