package onsite.app.study.historyimport;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.text.Csv.Row;
import onsite.app.platform.text.TableReader;

/// The cells of a table of problems, with its header found.
final class ProblemTable {
    static final int COLUMNS_MAX = 100;

    private static final int HEADER_ROWS = 30;
    private static final int SAMPLE_ROWS = 100;
    private static final Pattern NO_ENTRY = Pattern.compile("(?is)#+ .*|(total|sum|count)\\b[^a-z]*");

    private final ProblemIndex index;
    private final EntryParser parser;
    private final List<Row> above;
    private final List<String> header;
    private final Optional<Row> guessedHeader;
    private final List<Row> rows;
    private final List<Row> entries;

    ProblemTable(ProblemIndex index, EntryParser parser, List<Row> all) {
        this.index = index;
        this.parser = parser;
        int known = headerIndex(all);
        boolean isGuessed = known < 0 && startsWithUnknownHeader(all);
        int head = isGuessed ? 0 : known;
        guessedHeader = isGuessed ? Optional.of(all.getFirst()) : Optional.empty();
        above = all.subList(0, Math.max(head, 0));
        header = head < 0 ? List.of() : all.get(head).cells();
        rows = all.subList(head + 1, all.size());
        entries = rows.stream().filter(row -> !isHeading(row)).toList();
    }

    /// The rows before the header.
    List<Row> above() {
        return above;
    }

    /// Empty if there is none.
    List<String> header() {
        return header;
    }

    /// The header's row, if it's in words that Onsite doesn't know.
    Optional<Row> guessedHeader() {
        return guessedHeader;
    }

    /// The rows after the header.
    List<Row> rows() {
        return rows;
    }

    /// The rows that aren't headings or totals.
    List<Row> entries() {
        return entries;
    }

    int width() {
        return Math.min(COLUMNS_MAX, header.isEmpty() ? TableReader.mostCells(rows) : header.size());
    }

    boolean isHeaderOrTotal(Row row) {
        return row.cells().equals(header) || NO_ENTRY.matcher(text(row)).matches();
    }

    ColumnMarks marks(int position) {
        List<String> cells = entries.stream()
                .map(row -> cell(row, position))
                .filter(cell -> !cell.isEmpty())
                .toList();
        return new ColumnMarks(
                index, header.isEmpty() ? "" : header.get(position), cells, cells.size() < entries.size());
    }

    private boolean isHeading(Row row) {
        String text = text(row);
        return isHeaderOrTotal(row)
                || (isAlone(row)
                        && !hasLink(text)
                        && (ListWords.isStatus(text) || parser.parse(text).isEmpty()));
    }

    static boolean hasLink(String text) {
        return HistoryColumn.LINK.holds(text);
    }

    static String text(Row row) {
        return String.join(" ", row.cells()).strip();
    }

    static boolean isAlone(Row row) {
        return row.cells().stream().filter(cell -> !cell.isEmpty()).count() == 1;
    }

    /// Whether the first row is a header in words that Onsite doesn't know: it names no problem, most rows below it do,
    /// and none of its cells looks like a value.
    private boolean startsWithUnknownHeader(List<Row> all) {
        if (all.size() < 2 || isAlone(all.getFirst())) {
            return false;
        }
        List<String> first = all.getFirst().cells();
        List<Row> below = all.subList(1, Math.min(all.size(), SAMPLE_ROWS));
        boolean hasValue = first.stream()
                .filter(cell -> !cell.isEmpty())
                .anyMatch(cell -> cell.matches("\\d.*")
                        || Stream.of(HistoryColumn.DATE, HistoryColumn.DIFFICULTY)
                                .anyMatch(column -> column.holds(cell))
                        || (ListWords.isMark(cell) && !isNameOfMarks(cell, below))
                        || below.stream().anyMatch(row -> row.cells().contains(cell)));
        if (hasValue || first.size() > COLUMNS_MAX || first.stream().anyMatch(parser::namesProblem)) {
            return false;
        }
        long problems = below.stream()
                .filter(row -> row.cells().size() == first.size())
                .filter(row -> HistoryColumn.NUMBER.holds(cell(row, 0))
                        || row.cells().stream().anyMatch(parser::namesProblem))
                .count();
        return 2 * problems >= below.size();
    }

    /// `Done` is a header above check marks, and a value above `To do`.
    private static boolean isNameOfMarks(String cell, List<Row> below) {
        return HistoryColumn.STATUS.isNamed(cell)
                && below.stream().flatMap(row -> row.cells().stream()).noneMatch(ListWords::speaksOfSolving);
    }

    long knownTitles(int column) {
        return cells(column).stream()
                .limit(SAMPLE_ROWS)
                .flatMap(cell -> parser.parse(cell).stream())
                .flatMap(named -> index.listed(named.name().title()).stream())
                .map(ProblemIndex.Entry::number)
                .distinct()
                .count();
    }

    static int headerIndex(List<Row> rows) {
        return IntStream.range(0, Math.min(rows.size(), HEADER_ROWS))
                .filter(i -> isHeader(rows.get(i).cells()))
                .findFirst()
                .orElse(-1);
    }

    private static boolean isHeader(List<String> cells) {
        return cells.stream().filter(cell -> !cell.isEmpty()).count() > 1
                && Stream.of(HistoryColumn.values())
                        .filter(HistoryColumn::namesProblem)
                        .anyMatch(column ->
                                cells.stream().anyMatch(cell -> column.isNamed(cell) && !ListWords.isStatus(cell)));
    }

    List<String> cells(int column) {
        return rows.stream()
                .map(row -> cell(row, column))
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    static String cell(Row row, int column) {
        return column >= 0 && column < row.cells().size() ? row.cells().get(column) : "";
    }
}
