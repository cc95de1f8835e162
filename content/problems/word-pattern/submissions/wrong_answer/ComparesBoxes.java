import java.util.HashMap;
import java.util.Map;

// Wrong: compares indices by identity instead of by value, which fails above index 127.
class Solution {
    boolean wordPattern(String pattern, String s) {
        String[] words = s.split(" ");
        if (words.length != pattern.length()) {
            return false;
        }
        Map<Object, Integer> last = new HashMap<>();
        for (int i = 0; i < words.length; i++) {
            if (last.put(pattern.charAt(i), i) != last.put(words[i], i)) {
                return false;
            }
        }
        return true;
    }
}
