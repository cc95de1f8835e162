import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

// Wrong: checks that each character of `t` is in the window, but not how often.
class Solution {
    String minWindow(String s, String t) {
        Set<Character> open = new HashSet<>();
        for (char letter : t.toCharArray()) {
            open.add(letter);
        }
        Set<Character> wanted = Set.copyOf(open);
        Map<Character, Integer> counts = new HashMap<>();
        String best = "";
        int start = 0;
        for (int end = 0; end < s.length(); end++) {
            counts.merge(s.charAt(end), 1, Integer::sum);
            open.remove(s.charAt(end));
            while (open.isEmpty()) {
                if (best.isEmpty() || end + 1 - start < best.length()) {
                    best = s.substring(start, end + 1);
                }
                char given = s.charAt(start);
                start++;
                if (counts.merge(given, -1, Integer::sum) == 0 && wanted.contains(given)) {
                    open.add(given);
                }
            }
        }
        return best;
    }
}
