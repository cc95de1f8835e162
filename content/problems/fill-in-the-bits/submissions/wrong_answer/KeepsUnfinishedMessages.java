import java.util.ArrayList;
import java.util.List;

// Wrong: also returns messages that are shorter than the pattern.
class Solution {
    List<String> fillBits(String pattern) {
        List<String> found = new ArrayList<>();
        explore(pattern, new StringBuilder(), found);
        return found;
    }

    private void explore(String pattern, StringBuilder path, List<String> found) {
        int i = path.length();
        found.add(path.toString());
        if (i == pattern.length()) {
            return;
        }
        String options = pattern.charAt(i) == '?' ? "01" : pattern.substring(i, i + 1);
        for (char bit : options.toCharArray()) {
            path.append(bit);
            explore(pattern, path, found);
            path.deleteCharAt(i);
        }
    }
}
