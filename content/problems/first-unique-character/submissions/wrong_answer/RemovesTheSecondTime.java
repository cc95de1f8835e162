import java.util.LinkedHashMap;
import java.util.Map;

// Wrong: treats a character as unique again on its third occurrence.
class Solution {
    int firstUniqChar(String s) {
        Map<Character, Integer> positions = new LinkedHashMap<>();
        for (int i = 0; i < s.length(); i++) {
            char character = s.charAt(i);
            if (positions.remove(character) == null) {
                positions.put(character, i);
            }
        }
        return positions.isEmpty() ? -1 : positions.values().iterator().next();
    }
}
