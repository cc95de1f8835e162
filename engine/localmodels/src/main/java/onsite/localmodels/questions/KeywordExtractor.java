package onsite.localmodels.questions;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.EditDistance;

/// Reduces a text to normalized keywords: "How big can it get?" and "max size" both give `#size`.
///
/// `synonyms.txt` lists the synonym groups. Any other word is just stemmed.
final class KeywordExtractor {
    private static final Pattern WORD = Pattern.compile(
            "o\\(\\)|\\[\\[]]|\\[]|\"\"|''|>=|<=|==|<|>" // such as O(n), and empty values
                    + "|(?<![\\w)\\]^]|[\\w)\\]] )-\\d+" // -1, but not k-1
                    + "|\\p{L}+\\d?\\b|\\p{L}+|\\d+\\p{L}*");
    private static final Pattern IES = Pattern.compile("ies$");
    private static final Pattern PLURAL = Pattern.compile("(?<![sui])s$");
    private static final Pattern VERB_ENDING = Pattern.compile("(?<=..)(?:([^sl])\\1|(.))(?:ing|ed)$");
    private static final Pattern SILENT_E = Pattern.compile("(?<=...)e$");
    private static final int CORRECTABLE = 4; // letters: short words have too many neighbors

    private static final Map<List<String>, Set<String>> GROUPS = groups();
    private static final int PHRASE_MAX =
            GROUPS.keySet().stream().mapToInt(List::size).max().orElseThrow();
    private static final Set<String> KNOWN =
            GROUPS.keySet().stream().flatMap(List::stream).collect(Collectors.toSet());

    private KeywordExtractor() {}

    static Set<String> of(String text) {
        return of(words(text));
    }

    /// Extracts keywords after correcting typos of one wrong, missing, extra or swapped letter.
    ///
    /// @param context texts that supply the vocabulary for corrections
    static Set<String> ofTyped(String text, List<String> context) {
        Set<String> known = new HashSet<>(KNOWN);
        context.forEach(each -> known.addAll(words(each)));
        return of(words(text).stream().map(word -> corrected(word, known)).toList());
    }

    private static Set<String> of(List<String> words) {
        Set<String> meanings = new HashSet<>();
        int at = 0;
        while (at < words.size()) {
            int length = Math.min(PHRASE_MAX, words.size() - at);
            while (length > 1 && !GROUPS.containsKey(words.subList(at, at + length))) {
                length--;
            }
            List<String> phrase = words.subList(at, at + length);
            meanings.addAll(GROUPS.getOrDefault(phrase, Set.of(phrase.getFirst())));
            at += length;
        }
        return meanings;
    }

    private static List<String> words(String text) {
        String plain = text.toLowerCase(Locale.ROOT)
                .replaceAll("['’]s\\b|(?<=\\p{L})['’](?=\\p{L})", "")
                .replaceAll("\\bo\\([^)]*\\)", "o()");
        return WORD.matcher(plain)
                .results()
                .map(MatchResult::group)
                .map(KeywordExtractor::stem)
                .toList();
    }

    /// Stems a word: "swaps", "swapped" and "swapping" become "swap".
    private static String stem(String word) {
        if (word.startsWith("-")) {
            return "-1"; // any negative number
        }
        if (word.length() <= 3 || !Character.isLetter(word.charAt(0))) {
            return word;
        }
        String singular = PLURAL.matcher(IES.matcher(word).replaceFirst("y")).replaceFirst("");
        return SILENT_E.matcher(VERB_ENDING.matcher(singular).replaceFirst("$1$2"))
                .replaceFirst("");
    }

    static String corrected(String word, Set<String> known) {
        if (word.length() < CORRECTABLE || known.contains(word)) {
            return word;
        }
        return known.stream()
                .filter(other -> other.length() >= CORRECTABLE && EditDistance.isWithinOneTypo(word, other))
                .min(Comparator.naturalOrder())
                .orElse(word);
    }

    private static Map<List<String>, Set<String>> groups() {
        Map<List<String>, Set<String>> groups = new HashMap<>();
        for (Map.Entry<String, String> group : WordListReader.read("synonyms.txt")) {
            String name = group.getKey();
            Set<String> meaning = name.equals("ignore") ? Set.of() : Set.of("#" + name);
            Stream.of(group.getValue().split(","))
                    .map(KeywordExtractor::words)
                    .forEach(phrase -> groups.merge(phrase, meaning, KeywordExtractor::union));
        }
        return Map.copyOf(groups);
    }

    private static Set<String> union(Set<String> a, Set<String> b) {
        return Stream.of(a, b).flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
    }
}
