// Wrong: doesn't move a sentence up within the top three when its count grows.
import java.util.*;

class AutocompleteSystem {
    private static class TrieNode {
        final Map<Character, TrieNode> children = new HashMap<>();
        final List<String> top = new ArrayList<>();

        TrieNode child(char c) {
            return children.computeIfAbsent(c, key -> new TrieNode());
        }
    }

    private final Map<String, Integer> counts = new HashMap<>();
    private final Comparator<String> ranking =
            Comparator.<String>comparingInt(counts::get)
                    .reversed()
                    .thenComparing(Comparator.naturalOrder());
    private final StringBuilder typed = new StringBuilder();
    private final TrieNode root = new TrieNode();
    private TrieNode current = root;

    AutocompleteSystem(String[] sentences, int[] times) {
        for (int i = 0; i < sentences.length; i++) {
            add(sentences[i], times[i]);
        }
    }

    List<String> input(char c) {
        if (c == '#') {
            add(typed.toString(), 1);
            typed.setLength(0);
            current = root; // whose list is always empty
        } else {
            typed.append(c);
            current = current.child(c);
        }
        return List.copyOf(current.top);
    }

    private void add(String sentence, int times) {
        counts.merge(sentence, times, Integer::sum);
        TrieNode node = root;
        for (char c : sentence.toCharArray()) {
            node = node.child(c);
            if (!node.top.contains(sentence)) {
                node.top.add(sentence);
                node.top.sort(ranking);
            }
            if (node.top.size() > 3) {
                node.top.remove(3);
            }
        }
    }
}
