// Wrong: decides which character to remove by looking only one character ahead, and never tries the
// other.
class Solution {
    boolean validPalindrome(String s) {
        int left = 0;
        int right = s.length() - 1;
        int deleted = 0;
        while (left < right) {
            if (s.charAt(left) == s.charAt(right)) {
                left++;
                right--;
            } else if (s.charAt(left + 1) == s.charAt(right)) {
                left++;
                deleted++;
            } else {
                right--;
                deleted++;
            }
        }
        return deleted <= 1;
    }
}
