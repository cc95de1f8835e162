// Wrong: returns `true` when the strings are equal.
class Solution {
    boolean isOneEditDistance(String s, String t) {
        int sEnd = s.length();
        int tEnd = t.length();
        int start = 0;
        while (start < Math.min(sEnd, tEnd) && s.charAt(start) == t.charAt(start)) {
            start++;
        }
        while (start < Math.min(sEnd, tEnd) && s.charAt(sEnd - 1) == t.charAt(tEnd - 1)) {
            sEnd--;
            tEnd--;
        }
        return Math.max(sEnd, tEnd) - start <= 1;
    }
}
