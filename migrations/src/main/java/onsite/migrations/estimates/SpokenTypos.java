package onsite.migrations.estimates;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.text.EditDistance;

/// Corrects misspellings of the words that change a number, such as `milion`.
final class SpokenTypos {
    private static final Pattern WORD = Pattern.compile("\\p{L}{3,}");

    /// One wrong, missing or extra letter is forgiven.
    private static final List<String> LONG_WORDS = List.of(("hundred thousand million billion trillion second minute"
                    + " kilobyte megabyte gigabyte terabyte petabyte exabyte kilobit megabit gigabit terabit"
                    + " divided multiply multiplied percent average replication")
            .split(" "));

    /// Only swapped letters are forgiven, because other changes make other words.
    private static final List<String> SHORT_WORDS =
            List.of("times", "byte", "day", "year", "month", "hour", "peak", "plus", "over", "double", "triple", "qps");

    private static final Set<String> REAL_WORDS =
            Set.of("items", "divide", "divides", "multiple", "multiples", "multiplier", "multipliers");
    private static final Map<String, String> COMMON =
            Map.of("peek", "peak", "tims", "times", "fourty", "forty", "bites", "bytes");

    private SpokenTypos() {}

    static String correct(String text) {
        return WORD.matcher(text)
                .replaceAll(
                        word -> intended(word.group().toLowerCase(Locale.ROOT)).orElse(word.group()));
    }

    private static Optional<String> intended(String word) {
        if (REAL_WORDS.contains(word) || withPlurals(LONG_WORDS).anyMatch(word::equals)) {
            return Optional.empty();
        }
        return Optional.ofNullable(COMMON.get(word))
                .or(() -> withPlurals(SHORT_WORDS)
                        .filter(each -> EditDistance.isOneSwap(word, each))
                        .findFirst())
                .or(() -> withPlurals(LONG_WORDS)
                        .filter(each -> isTypoOfLongWord(word, each))
                        .findFirst());
    }

    private static Stream<String> withPlurals(List<String> words) {
        return words.stream().flatMap(word -> Stream.of(word, word + "s"));
    }

    /// Only a swap may change the first letter: `zillion` isn't a typo of `million`.
    private static boolean isTypoOfLongWord(String typed, String word) {
        return typed.charAt(0) == word.charAt(0)
                ? EditDistance.isWithinOneTypo(typed, word)
                : EditDistance.isOneSwap(typed, word);
    }
}
