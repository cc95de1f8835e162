package onsite.career.typed;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A parsed number, with digit separators and an optional suffix such as `k`.
///
/// A single dot or comma before three digits, as in `85.000`, is ambiguous. The caller knows what the number stands
/// for, so it decides or asks.
///
/// @param grouped the value if that mark separates thousands
/// @param decimal the value if it's the decimal point
/// @param mark `.` or `,` if the two values differ
/// @param zeros the suffix's power of ten, already applied to both values
record ParsedNumber(BigDecimal grouped, BigDecimal decimal, String mark, int zeros) {
    static final BigDecimal MAX = BigDecimal.TEN.pow(13);

    private static final Pattern PARTS = Pattern.compile("([0-9.,](?:[0-9.,_'’ ]*[0-9])?) ?([a-z]*)\\.?");
    private static final Pattern EITHER = Pattern.compile("[1-9][0-9]{0,2}([.,])[0-9]{3}");
    private static final Pattern PLAIN = Pattern.compile("[0-9]{1,15}|[0-9]{0,15}[.,][0-9]{1,9}");

    /// Also matches Indian two-digit grouping: 12,00,000.
    private static final Pattern GROUPS = Pattern.compile("([1-9][0-9]{0,2}([.,_'’ ])[0-9]{3}(?:\\2[0-9]{3}){0,3}"
            + "|[1-9][0-9]?(?:,[0-9]{2}){1,4},[0-9]{3})(?:([.,])([0-9]{1,9}))?");

    private static final Map<String, Integer> ZEROS = words();

    private static Map<String, Integer> words() {
        Map<String, Integer> zeros = new HashMap<>(Map.of("", 0));
        Map.of(
                        3, "k thousand tsd",
                        5, "l lac lacs lakh lakhs",
                        6, "m mm mn mil mio million",
                        7, "cr crore crores",
                        9, "b bn mrd billion")
                .forEach((count, words) ->
                        Pattern.compile(" ").splitAsStream(words).forEach(word -> zeros.put(word, count)));
        return Map.copyOf(zeros);
    }

    static Optional<ParsedNumber> of(String text) {
        Matcher parts = PARTS.matcher(text.toLowerCase(Locale.ROOT));
        Integer zeros = parts.matches() ? ZEROS.get(parts.group(2)) : null;
        if (zeros == null) {
            return Optional.empty();
        }
        String digits = parts.group(1);
        Matcher either = EITHER.matcher(digits);
        if (either.matches()) {
            var decimal = new BigDecimal(digits.replace(',', '.')).movePointRight(zeros);
            return Optional.of(new ParsedNumber(decimal.movePointRight(3), decimal, either.group(1), zeros));
        }
        return plain(digits)
                .map(number -> new BigDecimal(number).movePointRight(zeros))
                .map(number -> new ParsedNumber(number, number, "", zeros));
    }

    private static Optional<String> plain(String digits) {
        if (PLAIN.matcher(digits).matches()) {
            return Optional.of(digits.replace(',', '.'));
        }
        Matcher groups = GROUPS.matcher(digits);
        if (!groups.matches()) {
            return Optional.empty();
        }
        String whole = groups.group(1).replaceAll("[^0-9]", "");
        if (groups.group(3) == null) {
            return Optional.of(whole);
        }
        return groups.group(1).contains(groups.group(3))
                ? Optional.empty()
                : Optional.of(whole + "." + groups.group(4));
    }

    /// The value by English convention; empty if the text is ambiguous. `85,000`, `1,250k` and `1.125M` are clear.
    /// `85.000`, `1.250k` and `1,125M` aren't.
    Optional<BigDecimal> clear() {
        return switch (mark) {
            case "," -> zeros <= 3 ? Optional.of(grouped) : Optional.empty();
            case "." -> zeros > 3 ? Optional.of(decimal) : Optional.empty();
            default -> Optional.of(decimal);
        };
    }

    /// Formats as `85,000` or `12.5`. Pads three decimals to four, so that the result isn't ambiguous.
    static String written(BigDecimal number) {
        int decimals = Math.max(0, number.stripTrailingZeros().scale());
        return String.format(Locale.US, "%,." + (decimals == 3 ? 4 : decimals) + "f", number);
    }

    /// The error message for a text that isn't a number.
    static String whyNot(String text, String example) {
        String quoted = InputParser.quoted(text);
        if (text.matches("[^0-9]{0,4}[-−–][^0-9]{0,4}[0-9].*")) {
            return quoted + " is negative. Enter a number such as " + example + ".";
        }
        if (text.matches(".*[0-9].{0,5}([-–—]| to ).{0,5}[0-9].*")) {
            return quoted + " is a range. Enter one number, such as " + example + ".";
        }
        if (text.matches("[0-9.,' ]*[0-9][.,' ]+[0-9][0-9.,' ]*")) {
            return quoted + " has a separator in an odd place. Write it like " + example + ".";
        }
        return quoted
                + " isn't a number. Enter one such as "
                + example
                + (text.matches("[^0-9]+") ? ", or leave it empty." : ".");
    }
}
