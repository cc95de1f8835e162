import java.util.HashMap;
import java.util.Map;

// Wrong: assumes substrings with the same 32-bit hash are equal.
class Solution {
    String longestDupSubstring(String s) {
        for (int length = s.length() - 1; length > 0; length--) {
            int first = s.length();
            Map<Integer, Integer> starts = new HashMap<>();
            for (int start = 0; start + length <= s.length(); start++) {
                Integer seen =
                        starts.putIfAbsent(s.substring(start, start + length).hashCode(), start);
                if (seen != null) {
                    first = Math.min(first, seen);
                }
            }
            if (first < s.length()) {
                return s.substring(first, first + length);
            }
        }
        return "";
    }
}
