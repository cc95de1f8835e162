package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Guesses what each column of a [ProblemTable] holds, from its header and its cells.
final class ColumnGuesser {
    private final ProblemTable table;
    private final List<String> header;
    private final List<HistoryColumn> evident = new ArrayList<>();

    private ColumnGuesser(ProblemTable table) {
        this.table = table;
        this.header = table.header();
    }

    static List<HistoryColumn> guess(ProblemTable table) {
        var guesser = new ColumnGuesser(table);
        for (int i = 0; i < table.width(); i++) {
            guesser.evident.add(guesser.column(i));
        }
        guesser.ignoreFirstDate();
        guesser.ignorePositions();
        guesser.findTitles();
        return List.copyOf(guesser.evident);
    }

    /// Of two dates, that of the first try doesn't say when the problem was last solved.
    private void ignoreFirstDate() {
        int firstDate = evident.indexOf(HistoryColumn.DATE);
        if (!header.isEmpty()
                && firstDate < evident.lastIndexOf(HistoryColumn.DATE)
                && header.get(firstDate).matches("(?i)first.*")) {
            evident.set(firstDate, HistoryColumn.IGNORE);
        }
    }

    private HistoryColumn column(int position) {
        ColumnMarks marks = table.marks(position);
        if (marks.speakOfSolving()) {
            return HistoryColumn.STATUS;
        }
        HistoryColumn column = HistoryColumn.of(marks.header(), marks.cells());
        if (column == HistoryColumn.IGNORE && table.guessedHeader().isPresent() && !marks.areKnownMarks()) {
            HistoryColumn byCells = HistoryColumn.of("", marks.cells());
            boolean isEvident = byCells == HistoryColumn.DIFFICULTY
                    || byCells == HistoryColumn.DATE
                    || (byCells == HistoryColumn.NUMBER && position == 0);
            return isEvident ? byCells : column;
        }
        if (column == HistoryColumn.NUMBER
                && 2 * Set.copyOf(marks.cells()).size() + 6 < marks.cells().size()
                && marks.cells().stream().allMatch(cell -> cell.length() == 1)) {
            return HistoryColumn.IGNORE; // a rating
        }
        boolean areOnesAndZeros = column == HistoryColumn.NUMBER
                && table.entries().size() > 1
                && marks.cells().stream().allMatch(ListWords::isMark);
        return areOnesAndZeros && header.isEmpty() ? HistoryColumn.IGNORE : column;
    }

    /// Of two columns of numbers, one that counts the rows isn't LeetCode's.
    private void ignorePositions() {
        for (int i = 0; i < evident.size(); i++) {
            if (evident.get(i) == HistoryColumn.NUMBER
                    && Collections.frequency(evident, HistoryColumn.NUMBER) > 1
                    && table.rows().size() > 1
                    && countsRows(table.cells(i))) {
                evident.set(i, HistoryColumn.IGNORE);
            }
        }
    }

    static boolean countsRows(List<String> cells) {
        List<Integer> numbers = cells.stream()
                .filter(HistoryColumn.NUMBER::holds)
                .map(cell -> ProblemName.parse(cell).number())
                .toList();
        long steps = IntStream.range(1, numbers.size())
                .filter(i -> numbers.get(i) - numbers.get(i - 1) == 1)
                .count();
        return 2 * steps >= numbers.size();
    }

    /// The titles are in the column that has the most of ours, if that's under an unknown header or after a topic.
    /// A column of related problems doesn't replace one whose header says that it has the titles.
    private void findTitles() {
        if (!header.isEmpty() && evident.contains(HistoryColumn.TITLE)) {
            return;
        }
        int links = evident.indexOf(HistoryColumn.LINK);
        if (links >= 0
                && !header.isEmpty()
                && HistoryColumn.TITLE.isNamed(header.get(links))
                && !table.cells(links).stream().allMatch(ProblemTable::hasLink)) {
            evident.set(links, HistoryColumn.TITLE); // some of its titles have a link
            return;
        }
        int best = -1;
        int numbers = evident.indexOf(HistoryColumn.NUMBER);
        long most = table.guessedHeader().isPresent() || (numbers >= 0 && countsRows(table.cells(numbers))) ? 0 : 1;
        for (int i = 0; i < evident.size(); i++) {
            boolean isText = evident.get(i) == HistoryColumn.TITLE || evident.get(i) == HistoryColumn.IGNORE;
            long titles = isText ? table.knownTitles(i) : 0;
            if (titles > most) {
                best = i;
                most = titles;
            }
        }
        int first = evident.indexOf(HistoryColumn.TITLE);
        if (best >= 0 && (first < 0 || most > 2 * table.knownTitles(first))) {
            evident.replaceAll(column -> column == HistoryColumn.TITLE ? HistoryColumn.IGNORE : column);
            evident.set(best, HistoryColumn.TITLE);
        }
    }
}
