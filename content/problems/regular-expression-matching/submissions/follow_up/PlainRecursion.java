// Follow-up: matches the same suffixes again and again: exponential.
class Solution {
    boolean isMatch(String s, String p) {
        if (p.isEmpty()) {
            return s.isEmpty();
        }
        boolean first = !s.isEmpty() && (p.charAt(0) == '.' || p.charAt(0) == s.charAt(0));
        if (p.startsWith("*", 1)) {
            return isMatch(s, p.substring(2)) || (first && isMatch(s.substring(1), p));
        }
        return first && isMatch(s.substring(1), p.substring(1));
    }
}
