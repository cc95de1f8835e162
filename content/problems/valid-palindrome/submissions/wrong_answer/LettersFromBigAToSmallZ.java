// Wrong: treats the six symbols between `Z` and `a` in ASCII as letters.
class Solution {
    boolean isPalindrome(String s) {
        String cleaned = s.replaceAll("[^A-z0-9]", "").toLowerCase();
        return new StringBuilder(cleaned).reverse().toString().equals(cleaned);
    }
}
