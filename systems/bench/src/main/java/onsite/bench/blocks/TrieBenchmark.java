package onsite.bench.blocks;

import java.util.List;
import onsite.systems.blocks.trie.Trie;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/// Holds all words of 2,000 documents.
@State(Scope.Benchmark)
public class TrieBenchmark {
    private static final int LETTERS_TYPED = 3;

    private final Trie trie = new Trie();
    private final List<String> words;
    private int next;

    public TrieBenchmark() {
        words = SampleDocuments.read(2_000).stream().flatMap(List::stream).toList();
        words.forEach(trie::add);
    }

    private String nextWord() {
        next = (next + 1) % words.size();
        return words.get(next);
    }

    @Benchmark
    public List<Trie.Completion> completeThreeLetters() {
        String word = nextWord();
        return trie.complete(word.substring(0, Math.min(LETTERS_TYPED, word.length())));
    }

    @Benchmark
    public void makeAWordMorePopular() {
        trie.add(nextWord());
    }
}
