// Wrong: greedily takes the next character from `s1` whenever it matches, without also trying `s2`.
class Solution {
    boolean isInterleave(String s1, String s2, String s3) {
        int i = 0;
        int j = 0;
        for (char next : s3.toCharArray()) {
            if (i < s1.length() && s1.charAt(i) == next) {
                i++;
            } else if (j < s2.length() && s2.charAt(j) == next) {
                j++;
            } else {
                return false;
            }
        }
        return i + j == s1.length() + s2.length();
    }
}
