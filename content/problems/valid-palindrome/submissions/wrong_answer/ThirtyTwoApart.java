// Wrong: treats any two characters whose codes differ by 32, such as `0` and `P`, as equal.
class Solution {
    boolean isPalindrome(String s) {
        int left = 0;
        int right = s.length() - 1;
        while (left < right) {
            char first = s.charAt(left);
            char last = s.charAt(right);
            if (!Character.isLetterOrDigit(first)) {
                left++;
            } else if (!Character.isLetterOrDigit(last)) {
                right--;
            } else if (first != last && Math.abs(first - last) != 32) {
                return false;
            } else {
                left++;
                right--;
            }
        }
        return true;
    }
}
