import java.util.HashMap;
import java.util.Map;

// Wrong: doesn't count a word that equals the prefix.
class Solution {
    private static class Node {
        final Map<Character, Node> children = new HashMap<>();
        int count; // words that start with this prefix
    }

    int[] countByPrefix(String[] words, String[] prefixes) {
        Node root = new Node();
        for (String word : words) {
            Node node = root;
            for (char c : word.toCharArray()) {
                node.count++;
                node = node.children.computeIfAbsent(c, _ -> new Node());
            }
        }

        int[] result = new int[prefixes.length];
        for (int i = 0; i < prefixes.length; i++) {
            result[i] = lookUp(root, prefixes[i]);
        }
        return result;
    }

    private int lookUp(Node root, String prefix) {
        Node node = root;
        for (char c : prefix.toCharArray()) {
            node = node.children.get(c);
            if (node == null) {
                return 0;
            }
        }
        return node.count;
    }
}
