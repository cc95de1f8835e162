package onsite.catalog.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.exercise.text.EditDistance;
import onsite.exercise.text.HumanFormat;

/// Builds parts of error messages: quoted values, lists, and "did you mean" suggestions.
public final class ErrorText {
    private static final int QUOTED_MAX = 60;
    private static final int LETTERS_FOR_A_SLIP = 4;
    private static final int COMPARED_MAX = 40;

    private ErrorText() {}

    /// The text in single quotes, shortened to 60 characters, with control characters made visible.
    public static String quoted(String text) {
        return "'" + shortened(text) + "'";
    }

    /// The text on one line, shortened to 60 characters.
    public static String shortened(String text) {
        int end = text.length();
        if (text.codePointCount(0, Math.min(end, 2 * QUOTED_MAX + 1)) > QUOTED_MAX) {
            end = text.offsetByCodePoints(0, QUOTED_MAX);
        }
        var shown = new StringBuilder();
        text.substring(0, end).codePoints().forEach(c -> appendVisible(shown, c));
        return end < text.length() ? shown.append('…').toString() : shown.toString();
    }

    private static void appendVisible(StringBuilder shown, int character) {
        switch (character) {
            case '\n' -> shown.append("\\n");
            case '\r' -> shown.append("\\r");
            case '\t' -> shown.append("\\t");
            default -> {
                // Format characters (such as right-to-left marks) and lone surrogates would garble the line.
                int kind = Character.getType(character);
                if (Character.isISOControl(character) || kind == Character.FORMAT || kind == Character.SURROGATE) {
                    shown.append(String.format(Locale.ROOT, "\\u%04x", character));
                } else {
                    shown.appendCodePoint(character);
                }
            }
        }
    }

    /// Such as `easy, medium or hard`.
    public static String either(List<String> options) {
        return HumanFormat.list(options, "or");
    }

    /// The option with the smallest edit distance, if it's close enough to be a typo.
    public static Optional<String> nearest(String word, Collection<String> options) {
        if (word.isEmpty() || word.length() > COMPARED_MAX) {
            return Optional.empty();
        }
        int bearable = Math.max(1, word.length() / 3);
        String plain = plain(word);
        return options.stream()
                .min(Comparator.comparingInt(option -> EditDistance.levenshtein(plain, plain(option))))
                .filter(option -> EditDistance.levenshtein(plain, plain(option)) <= bearable);
    }

    /// A message suffix such as `; did you mean x?`, or an empty string.
    public static String suggestion(String word, Collection<String> options) {
        return nearest(word, options)
                .map(near -> "; did you mean " + near + "?")
                .orElse("");
    }

    /// Whether `word` is a typo of `meant`: at most one edit per four characters. Stricter than [#nearest], for
    /// callers that act on the match instead of suggesting it.
    public static boolean isTypoOf(String word, String meant) {
        return EditDistance.levenshtein(word, meant) <= Math.max(1, meant.length() / LETTERS_FOR_A_SLIP);
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "").replace(" ", "");
    }
}
