import java.util.Arrays;

class Solution {
    String longestPalindrome(String s) {
        int n = s.length();
        boolean[][] isPalindrome = new boolean[n][n];
        for (boolean[] row : isPalindrome) {
            Arrays.fill(row, true); // stays true where first >= last
        }
        String longest = s.substring(0, 1);
        for (int length = 2; length <= n; length++) {
            for (int first = 0; first + length <= n; first++) {
                int last = first + length - 1;
                isPalindrome[first][last] =
                        s.charAt(first) == s.charAt(last) && isPalindrome[first + 1][last - 1];
                if (isPalindrome[first][last] && length > longest.length()) {
                    longest = s.substring(first, last + 1);
                }
            }
        }
        return longest;
    }
}
