// Wrong: greedily cuts off the longest palindromic prefix each time.
class Solution {
    int minCut(String s) {
        int pieces = 0;
        for (int start = 0; start < s.length(); pieces++) {
            int end = s.length();
            while (!isPalindrome(s.substring(start, end))) {
                end--;
            }
            start = end;
        }
        return pieces - 1;
    }

    private static boolean isPalindrome(String s) {
        return new StringBuilder(s).reverse().toString().equals(s);
    }
}
