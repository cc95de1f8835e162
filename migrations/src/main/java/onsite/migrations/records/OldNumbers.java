package onsite.migrations.records;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The number parser from before Onsite asked about ambiguous numbers.
final class OldNumbers {
    private static final Pattern NUMBER =
            Pattern.compile("([0-9]{1,15}|[0-9]{1,3}(?:[,_][0-9]{3}){1,4})(\\.[0-9]{1,9})?([kmb]?)");

    private static final BigDecimal MAX = BigDecimal.TEN.pow(13);

    private OldNumbers() {}

    /// Dots separated thousands in money, and nowhere else.
    static Optional<BigDecimal> money(String text) {
        String bare = bare(text);
        return number(
                bare.matches("[1-9][0-9]{0,2}(\\.[0-9]{3}){1,4}(,[0-9]{1,2})?")
                        ? bare.replace(".", "").replace(',', '.')
                        : bare);
    }

    static Optional<BigDecimal> number(String text) {
        Matcher parts = NUMBER.matcher(bare(text));
        if (!parts.matches()) {
            return Optional.empty();
        }
        String digits = parts.group(1).replaceAll("[,_]", "") + (parts.group(2) == null ? "" : parts.group(2));
        int zeros = parts.group(3).isEmpty() ? 0 : 3 + 3 * "kmb".indexOf(parts.group(3));
        return Optional.of(new BigDecimal(digits).movePointRight(zeros)).filter(number -> number.compareTo(MAX) <= 0);
    }

    private static String bare(String text) {
        return text.replaceAll("[$€£¥%\\s]", "").toLowerCase(Locale.ROOT);
    }
}
