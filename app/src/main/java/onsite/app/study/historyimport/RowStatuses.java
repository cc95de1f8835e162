package onsite.app.study.historyimport;

import static onsite.app.study.historyimport.ProblemTable.cell;
import static onsite.app.study.historyimport.ProblemTable.text;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.text.Csv.Row;

/// Decides whether a table's row is solved. It goes by the status columns, and asks if they disagree. Without any, it
/// goes by a mark beside the title, the heading above the row, its notes and its date.
final class RowStatuses {
    private final List<HistoryColumn> columns;
    private final StatusQuestions questions;

    /// The marks of each status column that has any, by its position.
    private final Map<Integer, Set<String>> marksByColumn = new TreeMap<>();

    private final LineMarks titleMarks;
    private final Set<String> allTitleMarks;

    /// The headings that are about progress, such as `To do`, by line.
    private final NavigableMap<Integer, String> sections = new TreeMap<>();

    /// @param rows including those above the header
    /// @param entries the rows that aren't headings or totals
    RowStatuses(
            ProblemIndex index,
            List<HistoryColumn> columns,
            List<Row> rows,
            List<Row> entries,
            StatusQuestions questions) {
        this.columns = columns;
        this.questions = questions;
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i) == HistoryColumn.STATUS
                    && filled(entries, i).findAny().isPresent()) {
                marksByColumn.put(i, filled(entries, i).collect(Collectors.toSet()));
            }
        }
        List<String> titles = columns.contains(HistoryColumn.STATUS)
                ? List.of()
                : filled(entries, columns.indexOf(HistoryColumn.TITLE)).toList();
        var marks = new LineMarks(index, titles);
        titleMarks = marks;
        allTitleMarks = titles.stream()
                .map(title -> marks.of(title).mark())
                .filter(mark -> !mark.isEmpty())
                .collect(Collectors.toSet());
        rows.stream().filter(ProblemTable::isAlone).forEach(this::noteSection);
    }

    private static Stream<String> filled(List<Row> rows, int column) {
        return rows.stream().map(row -> cell(row, column)).filter(cell -> !cell.isEmpty());
    }

    private void noteSection(Row row) {
        String bare = text(row).replaceAll("^[#* ]+|[:*]{1,3}$", "");
        boolean isAboutProgress = text(row).startsWith("#")
                && ProblemLineReader.ABOUT_PROGRESS.matcher(bare).find();
        if (isAboutProgress || ListWords.speaksOfSolving(bare)) {
            sections.put(row.line(), bare);
        }
    }

    /// Empty while a question is open.
    Optional<Boolean> isSolved(Row row) {
        if (columns.contains(HistoryColumn.STATUS)) {
            return byColumns(row);
        }
        String mark =
                titleMarks.of(cell(row, columns.indexOf(HistoryColumn.TITLE))).mark();
        if (!mark.isEmpty()) {
            return questions.meansSolved(mark, allTitleMarks);
        }
        Map.Entry<Integer, String> section = sections.floorEntry(row.line());
        if (section != null) {
            return questions.meansSolved(section.getValue());
        }
        return allTitleMarks.stream().allMatch(ListWords::isNo) ? byNotesAndDate(row) : questions.unmarked();
    }

    private Optional<Boolean> byColumns(Row row) {
        List<Optional<Boolean>> meanings = marksByColumn.entrySet().stream()
                .map(column -> meaning(cell(row, column.getKey()), column.getValue()))
                .distinct()
                .toList();
        if (meanings.contains(Optional.empty())) {
            return Optional.empty();
        }
        if (meanings.size() > 1) {
            return questions.meansSolved(marksByColumn.keySet().stream()
                    .map(column -> cell(row, column))
                    .map(status -> status.isEmpty() ? "empty" : status)
                    .collect(Collectors.joining(" / ")));
        }
        return meanings.isEmpty() ? meaning("", Set.of()) : meanings.getFirst();
    }

    private Optional<Boolean> meaning(String status, Set<String> beside) {
        return status.isEmpty()
                ? questions.ask("no status", "What does an empty status mean?", Optional.of(false))
                : questions.meansSolved(status, beside);
    }

    private Optional<Boolean> byNotesAndDate(Row row) {
        if (ListWords.DOUBT.matcher(text(row)).find()
                || row.cells().stream().anyMatch(cell -> ListWords.speaksOfSolving(cell) && ListWords.isNo(cell))) {
            return questions.despiteNote(row.line(), text(row));
        }
        boolean lacksDate = columns.contains(HistoryColumn.DATE)
                && ProblemTableReader.date(row, columns).isEmpty();
        return lacksDate
                ? questions.ask("no date", "What does a row without a date mean?", Optional.empty())
                : Optional.of(true);
    }
}
