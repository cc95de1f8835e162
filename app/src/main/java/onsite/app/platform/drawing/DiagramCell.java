package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A value in a drawing.
///
/// @param note small text below the value, such as `in use` for `in_use`; may be empty
record DiagramCell(String text, String note, Mark mark) {

    enum Mark {
        PLAIN,
        ON,
        OFF;

        String style() {
            return this == PLAIN ? "" : name().toLowerCase(Locale.ROOT);
        }
    }

    /// No value, such as a missing child.
    boolean isBlank() {
        return text.equals(".");
    }

    /// Reads values separated by spaces, such as `3 [5 8/max] (9)`.
    static List<DiagramCell> read(String line) {
        List<DiagramCell> cells = new ArrayList<>();
        Mark mark = Mark.PLAIN;
        for (String token : line.strip().split("\\s+")) {
            String text = token;
            if (text.length() > 1 && text.startsWith("[")) {
                mark = Mark.ON;
                text = text.substring(1);
            } else if (text.length() > 1 && text.startsWith("(")) {
                mark = Mark.OFF;
                text = text.substring(1);
            }
            String end = mark == Mark.ON ? "]" : ")";
            boolean last = mark != Mark.PLAIN && text.length() > 1 && text.endsWith(end);
            if (last) {
                text = text.substring(0, text.length() - 1);
            }
            int slash = text.indexOf('/', 1);
            cells.add(
                    slash < 0
                            ? new DiagramCell(text, "", mark)
                            : new DiagramCell(
                                    text.substring(0, slash),
                                    text.substring(slash + 1).replace('_', ' '),
                                    mark));
            mark = last ? Mark.PLAIN : mark;
        }
        if (mark != Mark.PLAIN) {
            throw new IllegalArgumentException("A bracket isn't closed in '" + line + "'.");
        }
        return cells;
    }

    /// Wide enough for the longest text.
    static int width(List<DiagramCell> cells, int least) {
        int longest = cells.stream().mapToInt(cell -> cell.text.length()).max().orElse(1);
        return Math.max(least, 9 * longest + 12);
    }
}
