package onsite.systems.blocks.trie;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Completes a word from its first letters, most popular first.
///
/// Each node stands for a prefix, and already knows its best completions. So a lookup takes one
/// step per letter typed, and never searches. The price is memory, and that each word has to update
/// all its prefixes: worth it when people type far more often than words change.
public final class Trie {
    /// @param popularity how often the word was added
    public record Completion(String word, int popularity) {
        public static final Comparator<Completion> MOST_POPULAR_FIRST =
                Comparator.comparingInt(Completion::popularity).reversed().thenComparing(Completion::word);
    }

    private static final class Node {
        private final Map<Character, Node> next = new TreeMap<>();
        private final List<Node> best = new ArrayList<>(1);

        /// The word that ends here, if one does.
        private String word = "";

        private int popularity;

        private boolean beats(Node other) {
            return popularity > other.popularity || popularity == other.popularity && word.compareTo(other.word) < 0;
        }
    }

    /// How many completions each node stores.
    public static final int COMPLETIONS = 10;

    /// Longer words are ids and hashes, which nobody autocompletes, and each letter needs a node.
    private static final int LETTERS_MAX = 40;

    private final Node root = new Node();

    /// Adds a word, or increments its popularity.
    public synchronized void add(String word) {
        if (word.length() > LETTERS_MAX) {
            return;
        }
        var path = new ArrayList<Node>();
        path.add(root);
        for (int i = 0; i < word.length(); i++) {
            path.add(path.getLast().next.computeIfAbsent(word.charAt(i), _ -> new Node()));
        }
        Node end = path.getLast();
        end.word = word;
        end.popularity++;
        path.forEach(prefix -> promote(end, prefix.best));
    }

    /// Only one word has changed, so it can only move up.
    private static void promote(Node word, List<Node> best) {
        int place = best.indexOf(word);
        if (place < 0 && best.size() < COMPLETIONS) {
            best.add(word);
            place = best.size() - 1;
        } else if (place < 0 && word.beats(best.getLast())) {
            place = best.size() - 1;
            best.set(place, word);
        }
        for (; place > 0 && word.beats(best.get(place - 1)); place--) {
            Collections.swap(best, place, place - 1);
        }
    }

    public synchronized List<Completion> complete(String prefix) {
        Node node = root;
        for (int i = 0; i < prefix.length(); i++) {
            node = node.next.get(prefix.charAt(i));
            if (node == null) {
                return List.of();
            }
        }
        return node.best.stream()
                .map(each -> new Completion(each.word, each.popularity))
                .toList();
    }
}
