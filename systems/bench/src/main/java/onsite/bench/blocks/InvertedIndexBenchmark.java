package onsite.bench.blocks;

import java.util.List;
import onsite.systems.blocks.search.InvertedIndex;
import onsite.systems.blocks.search.Query;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/// 12,000 documents.
@State(Scope.Benchmark)
public class InvertedIndexBenchmark {
    private final InvertedIndex index = new InvertedIndex();
    private final List<List<String>> texts = SampleDocuments.read(12_000);
    private int next;

    public InvertedIndexBenchmark() {
        for (int i = 0; i < texts.size(); i++) {
            index.put(String.valueOf(i), texts.get(i));
        }
    }

    private List<String> nextText() {
        next = (next + 1) % texts.size();
        return texts.get(next);
    }

    /// The second and the third word of some document.
    @Benchmark
    public InvertedIndex.Matches searchForTwoWords() {
        var words = nextText().subList(1, 3);
        return index.search(new Query(List.of(words.subList(0, 1), words.subList(1, 2))), index.statistics(words), 10);
    }

    @Benchmark
    public void replaceADocument() {
        var text = nextText();
        index.put(String.valueOf(next), text);
    }
}
