import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

class Solution {
    String alienOrder(String[] words) {
        // The letters that come before each letter.
        Map<Character, Set<Character>> before = new HashMap<>();
        for (String word : words) {
            for (char letter : word.toCharArray()) {
                before.computeIfAbsent(letter, _ -> new HashSet<>());
            }
        }
        for (int i = 0; i < words.length; i++) {
            for (int j = i + 1; j < words.length; j++) {
                String earlier = words[i];
                String later = words[j];
                int shorter = Math.min(earlier.length(), later.length());
                int at = 0;
                while (at < shorter && earlier.charAt(at) == later.charAt(at)) {
                    at++;
                }
                if (at < shorter) {
                    before.get(later.charAt(at)).add(earlier.charAt(at));
                } else if (earlier.length() > later.length()) {
                    return ""; // the shorter word has to come first
                }
            }
        }

        StringBuilder order = new StringBuilder();
        while (!before.isEmpty()) {
            List<Character> available =
                    before.keySet().stream()
                            .filter(letter -> before.get(letter).isEmpty())
                            .toList();
            if (available.isEmpty()) {
                return ""; // the remaining letters form a cycle
            }
            available.forEach(order::append);
            available.forEach(before::remove);
            before.values().forEach(letters -> letters.removeAll(available));
        }
        return order.toString();
    }
}
