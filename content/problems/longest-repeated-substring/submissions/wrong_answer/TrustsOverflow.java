import java.util.HashMap;
import java.util.Map;

// Wrong: assumes substrings with the same rolling hash modulo 2⁶⁴ are equal.
class Solution {
    private static final long FACTOR = 1_000_003;

    String longestDupSubstring(String s) {
        int low = 0;
        int high = s.length() - 1;
        while (low < high) {
            int length = (low + high + 1) >>> 1;
            if (firstRepeated(s, length) < s.length()) {
                low = length;
            } else {
                high = length - 1;
            }
        }
        int start = low == 0 ? 0 : firstRepeated(s, low);
        return s.substring(start, start + low);
    }

    private static int firstRepeated(String s, int length) {
        long power = 1;
        for (int i = 0; i < length; i++) {
            power *= FACTOR;
        }
        int first = s.length();
        Map<Long, Integer> starts = new HashMap<>();
        long checksum = 0;
        for (int end = 1; end <= s.length(); end++) {
            checksum = checksum * FACTOR + s.charAt(end - 1);
            if (end > length) {
                checksum -= power * s.charAt(end - length - 1);
            }
            if (end >= length) {
                Integer seen = starts.putIfAbsent(checksum, end - length);
                if (seen != null) {
                    first = Math.min(first, seen);
                }
            }
        }
        return first;
    }
}
