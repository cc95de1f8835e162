package onsite.migrations.rounds;

import java.util.Locale;
import java.util.regex.Pattern;

/// Tells whether a message states a complexity, as the old interviewer heard it.
final class ComplexityMention {
    private static final String OPERAND =
            "(?:log (?:of )?)?(?:the )?(?:(?:number|length|size) of (?:the )?)?\\w+(?: squared| cubed| factorial|\\^\\w|[²³ⁿ])?";
    private static final String SPOKEN =
            OPERAND + "(?:(?: times | plus | by | to the | ?[*+] ?| (?=log ))" + OPERAND + "){0,4}";
    /// Parentheses, up to two deep, as after the `log` in `O(log(min(m, n)))`.
    private static final String NESTED = "\\((?:[^()]|\\([^()]{0,40}\\)){0,40}\\)";

    /// Only where nothing follows that it could count, as in "2^n subsets".
    private static final String POWER =
            "(?:[2-9n](?:\\^|\\*\\*)[23n]|[2-9]ⁿ|n³)(?<!\\d[\\^*]{1,2}\\d)(?= (?:time|space|memory)\\b|[,.?]|$)";

    private static final Pattern MENTION = Pattern.compile(
            "\\b(?:o ?\\((?:(?:[^()]|" + NESTED + "){1,60})\\)"
                    + "|(?:oh? of|big.o(?: of)?|order(?: of)?(?= (?:[nm1]|one|log)\\b)) (?:" + SPOKEN + ")"
                    + "|(?:(?:two|2) to the n\\b|[nm] (?:times|by|plus) [nmk]\\b(?: log [nmk]\\b)?|"
                    + "n ?log ?[nk]\\b|n squared|n\\^2|n²|n cubed|log n\\b|" + POWER + ")"
                    + "|(?:constant|linear|quadratic|logarithmic|cubic|exponential)\\b(?! (?:scan|search|pass|backoff|factor)))");
    private static final Pattern REJECTED =
            Pattern.compile("\\b(?:instead of|than|not|from|versus|vs\\.?|avoids?|beats?)(?: the)? $");

    private ComplexityMention() {}

    static boolean isIn(String message) {
        String text = message.replace("`", "").toLowerCase(Locale.ROOT);
        return MENTION.matcher(text)
                .results()
                .anyMatch(found ->
                        !REJECTED.matcher(text.substring(0, found.start())).find());
    }
}
