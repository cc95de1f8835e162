import java.util.ArrayList;
import java.util.List;

// Too slow: goes through a list of all words for each lookup.
class Trie {
    private final List<String> words = new ArrayList<>();

    void insert(String word) {
        words.add(word);
    }

    boolean search(String word) {
        return words.contains(word);
    }

    boolean startsWith(String prefix) {
        for (String word : words) {
            if (word.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
