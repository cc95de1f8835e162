import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

// Follow-up: compares each word with every other one.
class Solution {
    int ladderLength(String beginWord, String endWord, List<String> wordList) {
        Map<String, Integer> lengths = new HashMap<>(Map.of(beginWord, 1));
        Queue<String> queue = new ArrayDeque<>(List.of(beginWord));
        while (!queue.isEmpty()) {
            String word = queue.remove();
            for (String other : wordList) {
                int differences = 0;
                for (int i = 0; i < word.length(); i++) {
                    differences += word.charAt(i) == other.charAt(i) ? 0 : 1;
                }
                if (differences == 1 && !lengths.containsKey(other)) {
                    lengths.put(other, lengths.get(word) + 1);
                    queue.add(other);
                }
            }
        }
        return lengths.getOrDefault(endWord, 0);
    }
}
