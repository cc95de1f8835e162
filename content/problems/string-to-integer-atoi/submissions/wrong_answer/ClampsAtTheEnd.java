// Wrong: clamps only after reading every digit, when even a 64-bit integer may have overflowed.
class Solution {
    int myAtoi(String s) {
        int i = 0;
        while (s.startsWith(" ", i)) {
            i++;
        }
        int sign = s.startsWith("-", i) ? -1 : 1;
        if (s.startsWith("-", i) || s.startsWith("+", i)) {
            i++;
        }
        long value = 0;
        for (; i < s.length() && Character.isDigit(s.charAt(i)); i++) {
            value = value * 10L + sign * (s.charAt(i) - '0');
        }
        return Math.clamp(value, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
}
