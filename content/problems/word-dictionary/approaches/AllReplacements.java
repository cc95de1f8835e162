import java.util.HashSet;
import java.util.Set;

class WordDictionary {
    private final Set<String> words = new HashSet<>();

    void addWord(String word) {
        words.add(word);
    }

    boolean search(String word) {
        int dot = word.indexOf('.');
        if (dot < 0) {
            return words.contains(word);
        }
        // Replace the first dot, and leave the others to the recursion.
        for (char letter = 'a'; letter <= 'z'; letter++) {
            if (search(word.substring(0, dot) + letter + word.substring(dot + 1))) {
                return true;
            }
        }
        return false;
    }
}
