package onsite.systems.blocks.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// Finds documents by words and phrases, and ranks them with BM25 (Robertson and Zaragoza, "The
/// Probabilistic Relevance Framework", 2009), as Lucene does.
///
/// A search reads only the postings of the words in the query, so its cost depends mostly on how
/// many documents have the most common of these words. It also needs an array with one score for
/// each document in the index: 8 MB for a million. Lucene does without, because it reads all
/// postings in step, one document at a time. Searches run side by side, but never during a change.
///
/// Nothing is ever removed from the middle of an array. A new version of a document gets a new
/// number, and the old one is ignored. Once half of the index is old versions, we rebuild it.
public final class InvertedIndex {
    public record Hit(String id, double score) {
        /// Best first. Equal scores need an order, too, or pages of results would overlap.
        public static final Comparator<Hit> BEST_FIRST =
                Comparator.comparingDouble(Hit::score).reversed().thenComparing(Hit::id);
    }

    /// @param total how many documents match, of which `hits` are the best
    public record Matches(int total, List<Hit> hits) {
        public Matches {
            hits = List.copyOf(hits);
        }
    }

    /// BM25's term frequency saturation (`K1`): after a few occurrences, more hardly matter. And its length
    /// normalization (`B`): long documents need more occurrences for the same score. Both are Lucene's defaults.
    private static final double K1 = 1.2;

    private static final double B = 0.75;
    private static final int OLD_VERSIONS_MIN = 1_000;

    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Map<String, Postings> postings = new HashMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private List<String> ids = new ArrayList<>();

    /// The number of words in each document; 0 for an old version.
    private int[] lengths = new int[1_024];

    /// The total word count, including old versions.
    private long words;

    /// Adds a document, or replaces the one with the same id.
    public void put(String id, List<String> text) {
        var positions = new HashMap<String, int[]>();
        var counts = new HashMap<String, Integer>();
        for (int i = 0; i < text.size(); i++) {
            int count = counts.merge(text.get(i), 1, Integer::sum);
            int[] known = positions.computeIfAbsent(text.get(i), _ -> new int[2]);
            if (count > known.length) {
                known = Arrays.copyOf(known, count * 2);
                positions.put(text.get(i), known);
            }
            known[count - 1] = i;
        }
        lock.writeLock().lock();
        try {
            int number = ids.size();
            Integer old = numbers.put(id, number);
            if (old != null) {
                lengths[old] = 0;
            }
            ids.add(id);
            if (number == lengths.length) {
                lengths = Arrays.copyOf(lengths, number * 2);
            }
            lengths[number] = text.size();
            words += text.size();
            counts.forEach((word, count) -> postings.computeIfAbsent(word, _ -> new Postings())
                    .add(number, Objects.requireNonNull(positions.get(word)), count));
            if (ids.size() - numbers.size() > Math.max(OLD_VERSIONS_MIN, numbers.size())) {
                dropOldVersions();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void dropOldVersions() {
        int[] numberOf = new int[ids.size()];
        var kept = new ArrayList<String>();
        words = 0;
        for (int i = 0; i < numberOf.length; i++) {
            boolean current = Objects.equals(numbers.get(ids.get(i)), i);
            numberOf[i] = current ? kept.size() : -1;
            if (current) {
                lengths[kept.size()] = lengths[i];
                words += lengths[i];
                numbers.put(ids.get(i), kept.size());
                kept.add(ids.get(i));
            }
        }
        ids = kept;
        postings.replaceAll((_, list) -> list.renumbered(numberOf));
        postings.values().removeIf(list -> list.documents() == 0);
    }

    /// This index's statistics for some words. Like Lucene, it counts old versions, too: to leave them out, we'd
    /// have to look up all their words.
    public Statistics statistics(List<String> query) {
        lock.readLock().lock();
        try {
            var documentsWith = new HashMap<String, Integer>();
            for (String word : query) {
                Postings list = postings.get(word);
                documentsWith.put(word, list == null ? 0 : list.documents());
            }
            return new Statistics(ids.size(), words, documentsWith);
        } finally {
            lock.readLock().unlock();
        }
    }

    /// @param collection statistics of everything that the result will be compared with
    public Matches search(Query query, Statistics collection, int limit) {
        lock.readLock().lock();
        try {
            double[] scores = new double[ids.size()];
            for (List<String> phrase : query.phrases()) {
                double weight = phrase.stream().mapToDouble(collection::weight).sum();
                occurrences(phrase).forEach((document, count) -> {
                    double length = lengths[document] / collection.averageLength();
                    scores[document] += weight * count / (count + K1 * (1 - B + B * length));
                });
            }
            return best(scores, limit);
        } finally {
            lock.readLock().unlock();
        }
    }

    private Postings occurrences(List<String> phrase) {
        var nowhere = new Postings();
        return phrase.stream()
                .map(word -> postings.getOrDefault(word, nowhere))
                .reduce(Postings::followedBy)
                .orElse(nowhere);
    }

    /// Keeps the best few in a heap, instead of sorting everything.
    private Matches best(double[] scores, int limit) {
        int total = 0;
        var best = new PriorityQueue<>(Hit.BEST_FIRST.reversed()); // the worst of them on top
        for (int i = 0; i < scores.length; i++) {
            if (scores[i] > 0 && lengths[i] > 0) {
                total++;
                if (best.size() < limit || scores[i] >= best.element().score()) {
                    best.add(new Hit(ids.get(i), scores[i]));
                    if (best.size() > limit) {
                        best.remove();
                    }
                }
            }
        }
        return new Matches(total, best.stream().sorted(Hit.BEST_FIRST).toList());
    }
}
