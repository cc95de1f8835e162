// Wrong: compares sums of character codes, so `ad` looks like a permutation of `bc`.
class Solution {
    boolean checkInclusion(String s1, String s2) {
        int length = s1.length();
        int difference = -s1.chars().sum();
        for (int end = 0; end < s2.length(); end++) {
            difference += s2.charAt(end);
            if (end >= length) {
                difference -= s2.charAt(end - length);
            }
            if (end >= length - 1 && difference == 0) {
                return true;
            }
        }
        return false;
    }
}
