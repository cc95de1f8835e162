import java.util.HashMap;
import java.util.Map;

// Wrong: can't find a word that's a prefix of another word in the set.
class Trie {
    private final Map<Character, Trie> children = new HashMap<>();

    void insert(String word) {
        Trie node = this;
        for (char letter : word.toCharArray()) {
            node = node.children.computeIfAbsent(letter, unused -> new Trie());
        }
    }

    boolean search(String word) {
        return startsWith(word) && find(word).children.isEmpty();
    }

    boolean startsWith(String prefix) {
        return find(prefix) != null;
    }

    private Trie find(String prefix) {
        Trie node = this;
        for (int i = 0; i < prefix.length() && node != null; i++) {
            node = node.children.get(prefix.charAt(i));
        }
        return node;
    }
}
