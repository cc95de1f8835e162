package onsite.app.text;

import java.util.ArrayList;
import java.util.List;

/// Splits a table into cells (RFC 4180), as spreadsheets save it or put it on the clipboard.
public final class Csv {
    /// @param line on which it begins, from 1
    /// @param cells without spaces around them
    /// @param open whether its last quote never closes
    public record Row(int line, List<String> cells, boolean open) {}

    private Csv() {}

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
