package onsite.systems.blocks.search;

import java.util.HashMap;
import java.util.Map;

/// The collection statistics for BM25. If a collection is spread over several indexes, add up the statistics of all of
/// them, so that scores are comparable.
///
/// @param words the total length of all documents
/// @param documentsWith how many documents contain each word of the query
public record Statistics(long documents, long words, Map<String, Integer> documentsWith) {
    public static final Statistics NONE = new Statistics(0, 0, Map.of());

    public Statistics {
        documentsWith = Map.copyOf(documentsWith);
    }

    public Statistics plus(Statistics other) {
        var sum = new HashMap<>(documentsWith);
        other.documentsWith.forEach((word, count) -> sum.merge(word, count, Integer::sum));
        return new Statistics(documents + other.documents, words + other.words, sum);
    }

    /// The inverse document frequency (IDF). `the` is in every document, so it weighs almost nothing.
    double weight(String word) {
        int with = documentsWith.getOrDefault(word, 0);
        return Math.log(1 + (documents - with + 0.5) / (with + 0.5));
    }

    double averageLength() {
        return Math.max(1, (double) words / Math.max(1, documents));
    }
}
