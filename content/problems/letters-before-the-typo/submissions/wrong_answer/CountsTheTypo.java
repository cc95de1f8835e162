import java.util.HashMap;
import java.util.Map;

// Wrong: counts the first wrong letter, too.
class Solution {
    private static class Node {
        final Map<Character, Node> children = new HashMap<>();
    }

    int[] lettersBeforeTypo(String[] words, String[] typed) {
        Node root = new Node();
        for (String word : words) {
            Node node = root;
            for (char c : word.toCharArray()) {
                node = node.children.computeIfAbsent(c, _ -> new Node());
            }
        }

        int[] result = new int[typed.length];
        for (int i = 0; i < typed.length; i++) {
            result[i] = lookUp(root, typed[i]);
        }
        return result;
    }

    private int lookUp(Node root, String text) {
        Node node = root;
        for (int i = 0; i < text.length(); i++) {
            node = node.children.get(text.charAt(i));
            if (node == null) {
                return i + 1;
            }
        }
        return text.length();
    }
}
