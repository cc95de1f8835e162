import java.util.HashMap;
import java.util.Map;

// Wrong: encodes the message instead of decoding it.
class Solution {
    String decodeMessage(String key, String message) {
        Map<Character, Character> table = new HashMap<>();
        table.put(' ', ' ');
        char next = 'a';
        for (char letter : key.toCharArray()) {
            if (!table.containsValue(letter)) {
                table.put(next, letter);
                next++;
            }
        }
        StringBuilder decoded = new StringBuilder();
        for (char letter : message.toCharArray()) {
            decoded.append(table.get(letter));
        }
        return decoded.toString();
    }
}
