package onsite.app.platform.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads and writes tables (RFC 4180), as spreadsheets save them or put them on the clipboard.
public final class Csv {
    /// @param line on which it begins, from 1
    /// @param cells without spaces around them
    /// @param open whether its last quote never closes
    public record Row(int line, List<String> cells, boolean open) {}

    /// The place before a formula. A spreadsheet that expects another separator also starts a cell after that one.
    private static final Pattern FORMULA = Pattern.compile("(?<=^|[,;\\t\\r\\n])(?=[\\s\\p{Z}\\p{Cf}\"]*[-=+@－＝＋＠])");

    private Csv() {}

    /// Writes a table that a spreadsheet opens as UTF-8, without running any cell as a formula.
    public static String forSpreadsheet(List<List<String>> rows) {
        return rows.stream()
                .map(row -> row.stream().map(Csv::quoted).collect(Collectors.joining(",", "", "\r\n")))
                .collect(Collectors.joining("", "\ufeff", ""));
    }

    private static String quoted(String cell) {
        return '"' + FORMULA.matcher(cell).replaceAll("'").replace("\"", "\"\"") + '"';
    }

    /// Leaves out empty rows. A quote only counts at the start of a cell.
    public static List<Row> rows(String table, char separator) {
        String text = table.replace("\ufeff", "").replaceAll("\r\n?", "\n") + "\n";
        List<Row> rows = new ArrayList<>();
        List<String> cells = new ArrayList<>();
        var cell = new StringBuilder();
        boolean quoted = false;
        boolean begun = false;
        int line = 1;
        int first = 1;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            line += c == '\n' ? 1 : 0;
            if (c == '"' && quoted && text.charAt(i + 1) == '"') {
                cell.append(text.charAt(++i));
            } else if (c == '"' && (quoted || !begun)) {
                quoted = !quoted;
                begun = true;
            } else if (quoted || (c != separator && c != '\n')) {
                cell.append(c == '\u00a0' ? ' ' : c);
                begun |= c != ' ';
            } else {
                cells.add(cell.toString().strip());
                cell.setLength(0);
                begun = false;
                if (c == '\n') {
                    if (!cells.stream().allMatch(String::isEmpty)) {
                        rows.add(new Row(first, List.copyOf(cells), false));
                    }
                    cells.clear();
                    first = line;
                }
            }
        }
        if (quoted) {
            rows.add(new Row(first, List.copyOf(cells), true));
        }
        return rows;
    }
}
