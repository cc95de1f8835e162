import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Follow-up: of several longest repeats, returns the one whose second occurrence comes first.
class Solution {
    private static final long PRIME = 1_000_000_007;
    private static final long BASE = 131;

    String longestRepeated(String text) {
        String longest = "";
        int high = text.length() - 1;
        while (longest.length() < high) {
            int length = (longest.length() + high + 1) / 2;
            int start = repeated(text, length);
            if (start >= 0) {
                longest = text.substring(start, start + length);
            } else {
                high = length - 1;
            }
        }
        return longest;
    }

    private static int repeated(String text, int length) {
        Map<Long, List<Integer>> starts = new HashMap<>();
        long hash = 0;
        long power = 1;
        for (int i = 0; i < text.length(); i++) {
            hash = hash * BASE + text.charAt(i);
            if (i < length) {
                power = power * BASE % PRIME;
            } else {
                hash += (PRIME - power) * text.charAt(i - length);
            }
            hash %= PRIME;
            int start = i - length + 1;
            if (start >= 0) {
                List<Integer> earlier = starts.computeIfAbsent(hash, key -> new ArrayList<>());
                for (int other : earlier) {
                    if (text.regionMatches(other, text, start, length)) {
                        return start;
                    }
                }
                earlier.add(start);
            }
        }
        return -1;
    }
}
