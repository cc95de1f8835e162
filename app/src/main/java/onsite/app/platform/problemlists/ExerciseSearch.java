package onsite.app.platform.problemlists;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.text.HumanFormat;

/// Keyword search over all exercises: their names, aliases, topics and text.
///
/// Each term must be a prefix of a word in the exercise, and a number must match exactly. Stop words such as `of` only
/// affect the ranking. Thread-safe.
public final class ExerciseSearch {
    static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern SHORT = Pattern.compile("\\p{L}{1,2}|the|and|for|with");

    /// Prepared on first search. A server keeps each user's own exercises in a [SearchIndex] instead.
    private final Map<ExerciseId, SearchDocument> documents = new ConcurrentHashMap<>();

    /// Match quality, best first.
    public enum Rank {
        /// An exact match of the name.
        NAMED,
        ALIAS,
        BEGINS,
        IN_NAMES,
        IN_FACTS,
        IN_TEXT
    }

    /// A parsed search query.
    ///
    /// @param words in lowercase
    /// @param needed the terms that an exercise must match
    /// @param joined the words without spaces
    record Query(List<String> words, List<String> needed, String joined) {
        static Query of(String text) {
            List<String> words = BETWEEN_WORDS
                    .splitAsStream(text.toLowerCase(Locale.ROOT))
                    .filter(word -> !word.isEmpty())
                    .distinct()
                    .toList();
            List<String> needed = words.stream()
                    .filter(word -> !SHORT.matcher(word).matches())
                    .toList();
            return new Query(words, needed.isEmpty() ? words : needed, String.join("", words));
        }
    }

    /// Builds its excerpts on demand, because most matches are never shown.
    ///
    /// @param missing the number of terms that its names don't contain
    public record Match(Rank rank, long missing, SearchDocument document, Query query) implements Comparable<Match> {
        private static final Comparator<Match> ORDER =
                Comparator.comparing(Match::rank).thenComparingLong(Match::missing);

        /// With the matches highlighted.
        public SearchExcerpt name() {
            return SearchExcerpt.whole(document.exercise().name(), query.words());
        }

        /// The alias or text snippet that matches the other terms; may be empty.
        public SearchExcerpt where() {
            return rank == Rank.IN_TEXT ? document.snippet(query) : document.alias(query);
        }

        @Override
        public int compareTo(Match other) {
            return ORDER.compare(this, other);
        }
    }

    public record Found(ExerciseInfo exercise, Match match) {}

    /// All matching exercises, best first.
    public static List<ExerciseInfo> find(ExerciseRegistry exercises, String text) {
        return new ExerciseSearch()
                .find(exercises.all(), text).stream().map(Found::exercise).toList();
    }

    /// The matching exercises, best first.
    public List<Found> find(Stream<ExerciseInfo> exercises, String text) {
        Query query = Query.of(text);
        return exercises
                .flatMap(exercise -> match(exercise, query).stream().map(match -> new Found(exercise, match)))
                .sorted(Comparator.comparing(Found::match))
                .toList();
    }

    /// The part of a text that has every term, without markup unless only the markup has them.
    public static Optional<SearchExcerpt> findIn(String markdown, String typed) {
        List<String> terms = Query.of(typed).needed();
        return excerpt(HumanFormat.oneLine(markdown), terms)
                .map(raw -> excerpt(CardMarkup.text(markdown), terms).orElse(raw));
    }

    private static Optional<SearchExcerpt> excerpt(String line, List<String> terms) {
        boolean matches = !terms.isEmpty() && SearchDocument.hasAll(SearchExcerpt.lower(line), terms);
        return matches ? Optional.of(SearchExcerpt.around(line, terms)) : Optional.empty();
    }

    /// @param query matches every exercise if it's empty
    Optional<Match> match(ExerciseInfo exercise, Query query) {
        SearchDocument document = documents.get(exercise.id());
        if (document == null || !document.exercise().equals(exercise)) {
            document = new SearchDocument(exercise);
            documents.put(exercise.id(), document);
        }
        return document.match(query);
    }
}
