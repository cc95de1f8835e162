package onsite.app.platform.problemlists;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import onsite.app.platform.problemlists.ExerciseSearch.Found;
import onsite.app.platform.problemlists.ExerciseSearch.Query;
import onsite.exercise.ExerciseInfo;

/// An inverted index of one user's own exercises. It finds exactly what [ExerciseSearch] would, but only looks at
/// exercises with the right words. Thread-safe.
public final class SearchIndex {
    public static final SearchIndex EMPTY = new SearchIndex(List.of());

    /// Longer words are indexed by their beginning.
    private static final int KEY_LENGTH_MAX = 10;

    private final List<SearchDocument> documents;

    /// The positions of the documents that have each word.
    private final NavigableMap<String, int[]> postings = new TreeMap<>();

    private SearchIndex(List<SearchDocument> documents) {
        this.documents = documents;
        Map<String, IntStream.Builder> positions = new HashMap<>();
        for (int i = 0; i < documents.size(); i++) {
            for (String key : keys(documents.get(i))) {
                positions.computeIfAbsent(key, _ -> IntStream.builder()).add(i);
            }
        }
        positions.forEach((key, all) -> postings.put(key, all.build().toArray()));
    }

    /// An index of other exercises, which reuses the texts of the unchanged ones.
    public SearchIndex rebuiltFor(List<ExerciseInfo> exercises) {
        Map<ExerciseInfo, SearchDocument> known = new HashMap<>();
        documents.forEach(document -> known.put(document.exercise(), document));
        return new SearchIndex(exercises.stream()
                .map(each -> known.computeIfAbsent(each, SearchDocument::new))
                .toList());
    }

    /// The matching exercises, in their own order.
    public List<Found> find(String text) {
        Query query = Query.of(text);
        var candidates = new BitSet();
        candidates.set(0, documents.size());
        query.needed().forEach(term -> candidates.and(withPrefix(term)));
        candidates.or(withPrefix(query.joined())); // "two sum" finds "TwoSum"
        List<Found> found = new ArrayList<>();
        candidates.stream()
                .mapToObj(documents::get)
                .forEach(document ->
                        document.match(query).ifPresent(match -> found.add(new Found(document.exercise(), match))));
        return found;
    }

    private BitSet withPrefix(String term) {
        String key = keyAt(term, 0);
        var found = new BitSet();
        if (key.isEmpty()) { // such as ½, which isn't indexed
            found.set(0, documents.size());
            return found;
        }
        for (int[] positions : postings.subMap(key, key + Character.MAX_VALUE).values()) {
            for (int position : positions) {
                found.set(position);
            }
        }
        return found;
    }

    /// Words begin where [SearchExcerpt#beginning] says they do.
    private static Set<String> keys(SearchDocument document) {
        Set<String> keys = new HashSet<>();
        for (String text : document.texts().toList()) {
            for (int at = 0; at < text.length(); at++) {
                if (isInWord(text, at) && !isInWord(text, at - 1)) {
                    keys.add(keyAt(text, at));
                }
            }
        }
        return keys;
    }

    private static String keyAt(String text, int from) {
        int to = from;
        while (to - from < KEY_LENGTH_MAX && isInWord(text, to)) {
            to++;
        }
        return text.substring(from, to);
    }

    private static boolean isInWord(String text, int at) {
        return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at));
    }
}
