package onsite.bench.systems;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import onsite.systems.blocks.search.InvertedIndex;
import onsite.systems.blocks.search.Query;
import onsite.systems.blocks.search.Tokenizer;
import onsite.systems.searchengine.JavadocCorpus;
import org.apache.lucene.queryparser.classic.ParseException;

/// Searches the same 12,000 documents with our index and with Lucene.
final class LuceneComparison {
    /// @param text pre-tokenized, so that both split it the same way: Lucene wouldn't split java.util, and this
    ///     compares the ranking
    record Text(String id, String text) {}

    private static final int DOCUMENTS = 12_000;
    private static final int QUERIES = 300;
    private static final int ROUNDS = 10;

    private final List<Text> texts;
    private final List<String> queries;

    LuceneComparison() throws IOException {
        var documents = JavadocCorpus.read(DOCUMENTS);
        texts = documents.stream()
                .map(each -> new Text(each.id(), words(each.title() + "\n" + each.text())))
                .toList();
        var random = new SplittableRandom(1);
        queries = IntStream.range(0, QUERIES)
                .mapToObj(_ -> documents.get(random.nextInt(documents.size())).text())
                .map(text -> query(Tokenizer.of(text), random))
                .toList();
    }

    private static String words(String text) {
        return String.join(" ", Tokenizer.of(text));
    }

    /// Two or three words from a document, or a phrase.
    private static String query(List<String> words, SplittableRandom random) {
        int first = random.nextInt(words.size() - 3);
        String phrase = String.join(" ", words.subList(first, first + random.nextInt(2, 4)));
        return random.nextInt(4) == 0 ? "\"" + phrase + "\"" : phrase;
    }

    static String compare() throws IOException, ParseException {
        System.err.println("measuring: the search engine beside Lucene");
        if (!JavadocCorpus.exist()) {
            return "This JDK has no source, so there was nothing to search.";
        }
        var peer = new LuceneComparison();
        peer.index();
        long began = System.nanoTime();
        var ours = peer.index();
        double ourIndexing = DOCUMENTS / seconds(began);

        peer.lucene().close();
        began = System.nanoTime();
        try (var theirs = peer.lucene()) {
            double theirIndexing = DOCUMENTS / seconds(began);
            double overlap = peer.overlap(ours, theirs);
            double ourSpeed = 0;
            double theirSpeed = 0;
            for (int warmUpThenMeasure = 0; warmUpThenMeasure < 2; warmUpThenMeasure++) {
                began = System.nanoTime();
                for (int i = 0; i < ROUNDS; i++) {
                    for (String query : peer.queries) {
                        search(ours, query);
                    }
                }
                ourSpeed = ROUNDS * QUERIES / seconds(began);
                began = System.nanoTime();
                for (int i = 0; i < ROUNDS; i++) {
                    for (String query : peer.queries) {
                        theirs.search(query);
                    }
                }
                theirSpeed = ROUNDS * QUERIES / seconds(began);
            }
            return """
            | 12,000 documents, one thread | our index | Lucene |
            |---|--:|--:|
            | documents indexed a second | %s | %s |
            | searches a second | %s | %s |
            | results in the top ten that are also Lucene's | %.0f%% | |\
            """.formatted(
                            ResultsDocument.rounded(ourIndexing),
                            ResultsDocument.rounded(theirIndexing),
                            ResultsDocument.rounded(ourSpeed),
                            ResultsDocument.rounded(theirSpeed),
                            100 * overlap);
        }
    }

    private static double seconds(long began) {
        return (System.nanoTime() - began) / 1e9;
    }

    InvertedIndex index() {
        var index = new InvertedIndex();
        texts.forEach(each -> index.put(each.id(), Tokenizer.of(each.text())));
        return index;
    }

    LuceneIndex lucene() throws IOException {
        return new LuceneIndex(texts);
    }

    static List<String> search(InvertedIndex index, String text) {
        var query = Query.parse(text);
        return index.search(query, index.statistics(query.words()), 10).hits().stream()
                .map(InvertedIndex.Hit::id)
                .toList();
    }

    /// The share of Lucene's results that we find, too.
    double overlap(InvertedIndex ours, LuceneIndex theirs) throws IOException, ParseException {
        double expected = 0;
        double found = 0;
        for (String query : queries) {
            var best = new ArrayList<>(theirs.search(query));
            expected += best.size();
            best.retainAll(new HashSet<>(search(ours, query)));
            found += best.size();
        }
        return found / expected;
    }
}
