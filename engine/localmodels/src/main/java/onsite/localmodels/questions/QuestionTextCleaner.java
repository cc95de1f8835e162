package onsite.localmodels.questions;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Normalizes a typed question for the embedding model: removes filler, expands shorthand, fixes typos, and adds a
/// question mark.
final class QuestionTextCleaner {
    private static final Pattern WORD = Pattern.compile("[a-z]+(?:'[a-z]+)?");
    private static final Pattern RUN_UP = Pattern.compile(
            "^(?:(?:ok|okay|so|um+|uh+|hm+|well|and|also|hey|hi|sorry|alright|great|cool|thanks|got it|btw"
                    + "|by the way|first of all|please|(?:one|a|another)? ?(?:more|quick|last|dumb) (?:question|thing|one|check)"
                    + "|(?:i )?(?:just )?(?:want(?:ed)? )?to (?:confirm|clarify|check|double.check|be (?:sure|clear|safe)|make sure)"
                    + "|just (?:checking|curious|wondering)|i(?: was|'m| am) wondering|out of curiosity"
                    + "|before i (?:start|begin|dive in)(?: coding)?|(?:can|could) you tell me)\\b[\\s,.:;!—-]*)+(?=\\w)");
    private static final int CORRECTABLE = 4;

    private static final Map<String, String> SHORTHAND = Map.ofEntries(
            Map.entry("u", "you"),
            Map.entry("ur", "your"),
            Map.entry("whats", "what's"),
            Map.entry("theres", "there's"),
            Map.entry("dont", "don't"),
            Map.entry("doesnt", "doesn't"),
            Map.entry("isnt", "isn't"),
            Map.entry("cant", "can't"),
            Map.entry("im", "i'm"),
            Map.entry("dupes", "duplicates"),
            Map.entry("dups", "duplicates"),
            Map.entry("neg", "negative"),
            Map.entry("negs", "negative numbers"),
            Map.entry("max", "maximum"),
            Map.entry("len", "length"),
            Map.entry("mem", "memory"),
            Map.entry("chars", "characters"),
            Map.entry("ints", "integers"),
            Map.entry("vals", "values"),
            Map.entry("msg", "message"),
            Map.entry("msgs", "messages"),
            Map.entry("avg", "average"),
            Map.entry("db", "database"),
            Map.entry("hashmap", "hash map"),
            Map.entry("dict", "hash map"),
            Map.entry("bst", "binary search tree"),
            Map.entry("dau", "daily active users"),
            Map.entry("mau", "monthly active users"),
            Map.entry("rps", "requests per second"),
            Map.entry("ttl", "expiration"));

    private QuestionTextCleaner() {}

    /// @param context texts that supply the vocabulary for corrections
    /// @param isWord whether a word is already valid
    static String of(String typed, List<String> context, Predicate<String> isWord) {
        Set<String> known = new TreeSet<>();
        Stream.concat(context.stream(), IntentClassifier.examples())
                .flatMap(text -> WORD.matcher(text.toLowerCase(Locale.ROOT)).results())
                .forEach(word -> known.add(word.group()));
        String lower = typed.strip().toLowerCase(Locale.ROOT).replace('’', '\'');
        String text = WORD.matcher(RUN_UP.matcher(lower).replaceFirst(""))
                .replaceAll(found -> {
                    String word = found.group();
                    return Matcher.quoteReplacement(
                            SHORTHAND.getOrDefault(word, isWord.test(word) ? word : corrected(word, known)));
                })
                .replaceAll("(?<![\\w\\]])\\[]|\"\"", "empty");
        return text.contains("?") ? text : text + "?";
    }

    private static String corrected(String word, Set<String> known) {
        return word.length() <= CORRECTABLE ? word : KeywordExtractor.corrected(word, known);
    }
}
