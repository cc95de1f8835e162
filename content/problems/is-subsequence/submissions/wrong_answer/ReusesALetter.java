// Wrong: lets one character of `t` match several consecutive characters of `s`.
class Solution {
    boolean isSubsequence(String s, String t) {
        int position = 0;
        for (char letter : s.toCharArray()) {
            position = t.indexOf(letter, position);
            if (position < 0) {
                return false;
            }
        }
        return true;
    }
}
