package onsite.app.platform.files;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;

/// A cell's value as a person sees it, except that dates are always year, month, day. A formula has its saved result.
final class CellText {

    /// The letters that symbol fonts show as check marks, crosses and empty boxes.
    static final Map<String, Map<String, String>> SYMBOLS = Map.of(
            "wingdings", Map.of("ü", "✓", "þ", "✓", "û", "✗", "ý", "✗", "¨", "☐", "o", "☐"),
            "wingdings 2", Map.of("P", "✓", "R", "✓", "O", "✗", "Q", "✗", "S", "✗", "T", "✗", "£", "☐"),
            "webdings", Map.of("a", "✓", "r", "✗", "c", "☐"),
            "marlett", Map.of("a", "✓", "b", "✓", "r", "✗"));

    /// Quoted and escaped text, colors and locales.
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+])[^]]*]|general");

    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-F]{4})_");
    private static final double LAST_DAY = 2_958_465;
    private static final MathContext EXCELS_PRECISION = new MathContext(15);

    private CellText() {}

    static String of(Cell cell, boolean isFrom1904) {
        String text = switch (cell.getValue()) {
            case null -> "";
            case Boolean value -> value ? "TRUE" : "FALSE";
            case BigDecimal value -> number(value.doubleValue(), format(cell), isFrom1904);
            case Object value -> value.toString();
        };
        return ESCAPE.matcher(text)
                .replaceAll(escape -> "\\" + (char) Integer.parseInt(escape.group(1), 16))
                .replaceAll("[\\p{Cntrl}&&[^\\t\\n]]", "")
                .strip();
    }

    /// A file doesn't spell out the built-in formats (ECMA-376 part 1, §18.8.30).
    private static String format(Cell cell) {
        int id = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
        if ((id >= 14 && id <= 17) || (id >= 27 && id <= 31) || id == 36 || (id >= 50 && id <= 58)) {
            return "yyyy-mm-dd";
        }
        return switch (id) {
            case 9, 10 -> "0%";
            case 18, 20 -> "h:mm";
            case 19, 21, 45, 46, 47 -> "h:mm:ss";
            case 22 -> "yyyy-mm-dd h:mm";
            default -> Objects.requireNonNullElse(cell.getDataFormatString(), "");
        };
    }

    static String number(double value, String format, boolean isFrom1904) {
        String[] sections = format.split(";", -1);
        String section = sections[value == 0 && sections.length > 2 ? 2 : 0];
        if (section.matches("(\\[\\w+])?\"[^\"]*\"")) { // such as "✓";;"✗"
            return section.replaceAll("^\\[\\w+]|\"", "");
        }
        String codes = LITERALS.matcher(section.toLowerCase(Locale.ROOT)).replaceAll("");
        boolean hasTime = codes.contains("h") || codes.contains("s");
        boolean hasDate = codes.contains("d") || codes.contains("y") || (codes.contains("m") && !hasTime);
        if ((hasDate || hasTime) && value >= 0 && value <= LAST_DAY) {
            var time = Duration.ofSeconds(Math.round(value * Duration.ofDays(1).toSeconds()));
            if (!hasDate) {
                String seconds = codes.contains("s") ? String.format(Locale.ROOT, ":%02d", time.toSecondsPart()) : "";
                return String.format(Locale.ROOT, "%d:%02d%s", time.toHours(), time.toMinutesPart(), seconds);
            }
            var epoch = isFrom1904 ? LocalDateTime.of(1904, 1, 1, 0, 0) : LocalDateTime.of(1899, 12, 30, 0, 0);
            String pattern = hasTime ? "yyyy-MM-dd HH:mm" : "yyyy-MM-dd";
            return epoch.plus(time).format(DateTimeFormatter.ofPattern(pattern, Locale.ROOT));
        }
        return codes.contains("%") ? plain(100 * value) + "%" : plain(value);
    }

    private static String plain(double value) {
        return new BigDecimal(value, EXCELS_PRECISION).stripTrailingZeros().toPlainString();
    }
}
