class Solution {
    boolean isPalindrome(String s) {
        String text = s.replaceAll("[^A-Za-z0-9]", "").toLowerCase();
        while (text.length() > 1) {
            int last = text.length() - 1;
            if (text.charAt(0) != text.charAt(last)) {
                return false;
            }
            text = text.substring(1, last);
        }
        return true;
    }
}
