import java.util.ArrayList;
import java.util.List;

/// Ends each string with a semicolon, and escapes those inside.
class Solution {
    String encode(List<String> strs) {
        var text = new StringBuilder();
        for (String each : strs) {
            text.append(each.replace("\\", "\\\\").replace(";", "\\;")).append(';');
        }
        return text.toString();
    }

    List<String> decode(String s) {
        var strs = new ArrayList<String>();
        var current = new StringBuilder();
        for (int i = 0; i < s.length(); i++) {
            char character = s.charAt(i);
            if (character == '\\') {
                i++;
                current.append(s.charAt(i));
            } else if (character == ';') {
                strs.add(current.toString());
                current.setLength(0);
            } else {
                current.append(character);
            }
        }
        return strs;
    }
}
