import java.util.HashMap;
import java.util.Map;

// Wrong: compares counts by identity instead of value, which fails for counts of 128 or more.
class Solution {
    String minWindow(String s, String t) {
        Map<Character, Integer> needed = new HashMap<>();
        for (char letter : t.toCharArray()) {
            needed.merge(letter, 1, Integer::sum);
        }
        Map<Character, Integer> counts = new HashMap<>();
        int covered = 0;
        String best = "";
        int start = 0;
        for (int end = 0; end < s.length(); end++) {
            char taken = s.charAt(end);
            counts.merge(taken, 1, Integer::sum);
            if (needed.containsKey(taken) && counts.get(taken) == needed.get(taken)) {
                covered++;
            }
            while (covered == needed.size()) {
                if (best.isEmpty() || end + 1 - start < best.length()) {
                    best = s.substring(start, end + 1);
                }
                char given = s.charAt(start);
                start++;
                if (needed.containsKey(given) && counts.get(given) == needed.get(given)) {
                    covered--;
                }
                counts.merge(given, -1, Integer::sum);
            }
        }
        return best;
    }
}
