package onsite.debrief;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds a reader's quotes in the candidate's words. Case, spacing and punctuation are ignored; nothing else is.
public final class Quotes {
    private static final int WORDS_MIN = 2;
    private static final int WORDS_MAX = 50;

    /// Includes apostrophes, so that "I can" isn't a quote of "I can't".
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}\\p{M}]++(?:['’][\\p{L}\\p{N}\\p{M}]++)*+");

    private static final Pattern SPACE = Pattern.compile("[\\s\\h]+");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.?!])\\s+|\\R+");

    /// Text without punctuation can be one long sentence.
    private static final int AROUND_MAX = 200;

    /// A quote as the candidate wrote it, with the rest of its sentence.
    public record Passage(String before, String quote, String after) {}

    private Quotes() {}

    /// Whether it has 2 to 50 consecutive words of one of the messages. Toward the 50, `read-only` and `/links/{id}`
    /// are one word each, as they are for a reader.
    public static boolean isQuote(String quote, List<String> messages) {
        return find(quote, messages)
                .map(Passage::quote)
                .filter(said -> words(said).size() >= WORDS_MIN)
                .filter(said ->
                        SPACE.splitAsStream(said).filter(WORD.asPredicate()).count() <= WORDS_MAX)
                .isPresent();
    }

    /// Whether a note can rest on it. A whole message may be shorter than a quote, like the answer "Before."
    public static boolean isEvidence(String quote, List<String> messages) {
        List<String> quoted = words(quote);
        return isQuote(quote, messages)
                || (!quoted.isEmpty() && messages.stream().map(Quotes::words).anyMatch(quoted::equals));
    }

    public static Optional<Passage> find(String quote, List<String> messages) {
        String letters = String.join("", words(quote));
        return messages.stream()
                .flatMap(message -> findLetters(letters, message).stream())
                .findFirst();
    }

    /// The first run of whole words that has exactly these letters.
    private static Optional<Passage> findLetters(String letters, String message) {
        List<String> words = words(message);
        for (int first = 0; first < words.size(); first++) {
            int matched = 0;
            for (int last = first; last < words.size() && letters.startsWith(words.get(last), matched); last++) {
                matched += words.get(last).length();
                if (matched == letters.length()) {
                    List<MatchResult> places = WORD.matcher(message).results().toList();
                    return Optional.of(passage(
                            message, places.get(first).start(), places.get(last).end()));
                }
            }
        }
        return Optional.empty();
    }

    private static Passage passage(String message, int from, int to) {
        int start = 0;
        int end = message.length();
        for (MatchResult gap : SENTENCE_END.matcher(message).results().toList()) {
            if (gap.end() <= from) {
                start = gap.end();
            } else if (gap.start() >= to) {
                end = Math.min(end, gap.start());
            }
        }
        return new Passage(
                from - start > AROUND_MAX
                        ? "… " + message.substring(from - AROUND_MAX, from).replaceFirst("^\\S*\\s*", "")
                        : message.substring(start, from),
                message.substring(from, to),
                end - to > AROUND_MAX
                        ? message.substring(to, to + AROUND_MAX).replaceFirst("\\s*\\S*$", "") + " …"
                        : message.substring(to, end));
    }

    /// The sentences that a friend can pick as a quote.
    public static List<String> sentences(List<String> messages) {
        return messages.stream()
                .flatMap(SENTENCE_END::splitAsStream)
                .map(String::strip)
                .filter(sentence -> !words(sentence).isEmpty())
                .distinct()
                .toList();
    }

    private static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> Normalizer.normalize(word.group(), Normalizer.Form.NFKC)
                        .toLowerCase(Locale.ROOT)
                        .replace("'", "")
                        .replace("’", ""))
                .toList();
    }
}
