package onsite.migrations.advice;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds a quote in the candidate's words, whatever its case, spaces and punctuation.
final class Quotes {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}\\p{M}]++(?:['’][\\p{L}\\p{N}\\p{M}]++)*+");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.?!])\\s+|\\R+");
    private static final int AROUND_MAX = 200;

    private Quotes() {}

    static Optional<Excerpt> find(String quote, List<String> messages) {
        String letters = String.join("", words(quote));
        return messages.stream()
                .flatMap(message -> findLetters(letters, message).stream())
                .findFirst();
    }

    private static Optional<Excerpt> findLetters(String letters, String message) {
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

    private static Excerpt passage(String message, int from, int to) {
        int start = 0;
        int end = message.length();
        for (MatchResult gap : SENTENCE_END.matcher(message).results().toList()) {
            if (gap.end() <= from) {
                start = gap.end();
            } else if (gap.start() >= to) {
                end = Math.min(end, gap.start());
            }
        }
        return new Excerpt(
                Timeline.Kind.CANDIDATE,
                from - start > AROUND_MAX
                        ? "… " + message.substring(from - AROUND_MAX, from).replaceFirst("^\\S*\\s*", "")
                        : message.substring(start, from),
                message.substring(from, to),
                end - to > AROUND_MAX
                        ? message.substring(to, to + AROUND_MAX).replaceFirst("\\s*\\S*$", "") + " …"
                        : message.substring(to, end));
    }

    static List<String> sentences(List<String> messages) {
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
