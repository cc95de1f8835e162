package onsite.app.platform.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.text.Csv.Row;

/// Splits a table into cells, whatever its separator is.
public final class TableReader {
    private static final Pattern RULE = Pattern.compile("(?=.*\\|)(?=.*-)[-:|\\s]+");
    private static final Pattern PIPE = Pattern.compile("(?<!\\\\)\\|");

    private TableReader() {}

    /// Parses a Markdown table, or else CSV with the separator that gives the widest header, then the most cells.
    ///
    /// @param header finds the index of the header row, or -1
    public static List<Row> rows(String text, ToIntFunction<List<Row>> header) {
        List<String> lines =
                text.replace("\ufeff", "").lines().map(String::strip).toList();
        if (lines.stream().anyMatch(RULE.asMatchPredicate())
                || lines.stream().allMatch(line -> line.isEmpty() || line.startsWith("|"))) {
            return markdown(lines);
        }
        record Split(List<Row> rows, int columns, int fewest, int most) {}
        return Stream.of('\t', ',', ';', '|')
                .map(separator -> Csv.rows(text, separator))
                .map(rows -> {
                    int head = header.applyAsInt(rows);
                    int columns = head < 0 ? 0 : rows.get(head).cells().size();
                    return new Split(rows, columns, fewestCells(rows), mostCells(rows));
                })
                .max(Comparator.comparingInt(Split::columns)
                        .thenComparingInt(Split::fewest)
                        .thenComparingInt(Split::most))
                .orElseThrow()
                .rows();
    }

    /// Text around the table becomes rows that begin with `#`, like headings.
    private static List<Row> markdown(List<String> lines) {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            List<String> cells = Stream.of(PIPE.split(line.replaceAll("^\\||(?<!\\\\)\\|$", ""), -1))
                    .map(cell -> cell.replaceAll("\\*\\*|`", "").replace("\\|", "|"))
                    .map(cell -> cell.replaceAll("<br ?/?>", "\n").strip())
                    .toList();
            if (!RULE.matcher(line).matches() && !cells.stream().allMatch(String::isEmpty)) {
                boolean isText = !line.contains("|") && !line.startsWith("#");
                rows.add(new Row(i + 1, isText ? List.of("# " + line) : cells, false));
            }
        }
        return rows;
    }

    public static int fewestCells(List<Row> rows) {
        return rows.stream().mapToInt(row -> row.cells().size()).min().orElse(0);
    }

    public static int mostCells(List<Row> rows) {
        return rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
    }
}
