package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Csv.Row;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.TableReader;
import onsite.app.platform.text.TextLayout;
import onsite.app.study.historyimport.EntryParser.Named;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportQuestion.Choice;
import onsite.app.study.importpreview.SideBySide;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.text.HumanFormat;

/// Reads a spreadsheet or a Markdown table with a problem in each row.
final class ProblemTableReader {
    private static final Pattern NAMES_PROBLEMS = Pattern.compile("(?i)problem|question|leet ?code|\\blc\\b|frontend");

    private static final List<Choice> COLUMNS = Stream.of(HistoryColumn.values())
            .map(column -> new Choice(column.id(), column.label))
            .toList();

    private final ProblemIndex index;
    private final EntryParser parser;
    private final BoardReader board;
    private final ProblemTable table;
    private final List<String> header;
    private final List<Row> rows;

    private final List<HistoryColumn> evident;
    private final boolean hasTabs;

    /// Whether the numbers beside the titles count the rows, so that a row without a title is empty.
    private final boolean hasOnlyPositions;

    /// Negative if there is none.
    private final int frequencyColumn;

    ProblemTableReader(ProblemIndex index, String text) {
        this.index = index;
        this.parser = new EntryParser(index);
        List<Row> all = TableReader.rows(text, ProblemTable::headerIndex);
        board = new BoardReader(parser, all);
        table = new ProblemTable(index, parser, all);
        header = table.header();
        rows = table.rows();
        evident = ColumnGuesser.guess(table);
        hasTabs = text.contains("\t");
        frequencyColumn =
                header.stream().map(RowDetails::namesFrequency).toList().indexOf(true);
        int numbers = evident.indexOf(HistoryColumn.NUMBER);
        hasOnlyPositions = numbers >= 0
                && hasVagueNumbers(numbers)
                && (evident.contains(HistoryColumn.TITLE) || evident.contains(HistoryColumn.LINK))
                && ColumnGuesser.countsRows(table.cells(numbers));
    }

    /// Reads the same cells as a column of problems for each state.
    BoardReader asBoard() {
        return board;
    }

    /// Without a header, commas may also separate problems, or be part of a date.
    boolean fits() {
        if (!header.isEmpty() || listsApplications()) {
            return true;
        }
        boolean hasDetails = evident.contains(HistoryColumn.STATUS)
                || evident.contains(HistoryColumn.DIFFICULTY)
                || (rows.size() > 1 && evident.size() > 1 && hasKnownMarks());
        boolean isRegular = hasTabs ? isWide() : hasDetails && TableReader.fewestCells(rows) == evident.size();
        boolean isRowOfNumbers = rows.size() == 1 && Collections.frequency(evident, HistoryColumn.NUMBER) > 1;
        return isRegular && !isRowOfNumbers && evident.stream().anyMatch(HistoryColumn::namesProblem);
    }

    private boolean isWide() {
        return 2 * rows.stream().filter(row -> row.cells().size() > 1).count() > rows.size();
    }

    private boolean hasKnownMarks() {
        return IntStream.range(0, evident.size())
                .anyMatch(i ->
                        evident.get(i) == HistoryColumn.IGNORE && table.marks(i).areKnownMarks());
    }

    /// Whether it says how often a company asks each problem.
    boolean hasFrequencies() {
        return frequencyColumn >= 0;
    }

    boolean listsApplications() {
        List<List<String>> columns =
                IntStream.range(0, evident.size()).mapToObj(table::cells).toList();
        JobApplicationSigns signs = JobApplicationSigns.of(header, columns);
        return isWide() && signs.suffice(false) && signs.suffice(hasProblems());
    }

    private boolean hasProblems() {
        int titles = evident.indexOf(HistoryColumn.TITLE);
        return header.stream().anyMatch(NAMES_PROBLEMS.asPredicate())
                || HistoryColumn.DIFFICULTY.holdsMost(table.cells(evident.indexOf(HistoryColumn.DIFFICULTY)))
                || rows.stream().anyMatch(row -> ProblemTable.hasLink(ProblemTable.text(row)))
                || (titles >= 0 && table.knownTitles(titles) > 0);
    }

    /// Whether it has nothing that could be the back of a card, or a header that no deck would have.
    boolean isOnlyHistory() {
        boolean hasProgress =
                evident.contains(HistoryColumn.STATUS) || evident.contains(HistoryColumn.DATE) || hasKnownMarks();
        return fits() && hasProgress && (!header.isEmpty() || Collections.frequency(evident, HistoryColumn.TITLE) <= 1);
    }

    void read(ImportAnswers answers, Findings findings) {
        if (TableReader.mostCells(rows) > ProblemTable.COLUMNS_MAX) {
            throw new BadInputException("This table has more than 100 columns, the limit for a history.");
        }
        List<Row> all = Stream.concat(table.above().stream(), rows.stream()).toList();
        findings.keep(IntStream.range(0, evident.size()).mapToObj(this::heading).toList(), all);
        if (listsApplications()) {
            rows.forEach(
                    row -> findings.skipLine(row.line(), ProblemTable.text(row), "it looks like a job application"));
            return;
        }
        for (Row row : table.above()) {
            skipUnlessHeading(row, "it's above the header", findings);
        }
        table.guessedHeader()
                .ifPresent(row -> findings.skipLine(row.line(), ProblemTable.text(row), "it looks like a header"));
        List<HistoryColumn> columns = new ArrayList<>();
        for (int i = 0; i < evident.size(); i++) {
            askColumn(i, answers, findings.wantsUnsolved()).ifPresent(columns::add);
        }
        if (columns.size() == evident.size()) {
            Function<Row, Optional<Boolean>> isSolved = findings.wantsUnsolved()
                    ? _ -> Optional.of(true)
                    : new RowStatuses(index, columns, all, table.entries(), new StatusQuestions(answers))::isSolved;
            rows.forEach(row -> readRow(row, columns, isSolved, findings));
        }
    }

    /// A list of problems to do doesn't report headings, or rows that have only details.
    private void skipUnlessHeading(Row row, String cause, Findings findings) {
        String text = ProblemTable.text(row);
        boolean isHeading = table.isHeaderOrTotal(row)
                || parser.parse(String.join(" · ", row.cells())).isEmpty();
        if (!isHeading || !findings.wantsUnsolved()) {
            findings.skipLine(row.line(), text, cause);
        }
    }

    private SideBySide.Column heading(int position) {
        boolean isNamed = !header.isEmpty()
                && !header.get(position).isEmpty()
                && header.indexOf(header.get(position)) == position;
        String name = isNamed ? HumanFormat.oneLine(header.get(position)) : String.valueOf(position + 1);
        return new SideBySide.Column(name, "column " + name);
    }

    /// A list of problems to do ignores an unclear column, unless the user says what it holds.
    private Optional<HistoryColumn> askColumn(int position, ImportAnswers answers, boolean wantsUnsolved) {
        SideBySide.Column column = heading(position);
        List<String> cells = table.cells(position);
        boolean isUnclear = !wantsUnsolved && (mayBeStatus(position) || mayCountRows(position));
        HistoryColumn likely = mayCountRows(position) ? HistoryColumn.IGNORE : used(position);
        String example = cells.isEmpty() ? "" : " (e.g. " + TextLayout.cut(cells.getFirst(), 24) + ")";
        return answers.ask(
                        column.key(),
                        "What's in column " + DisplaySanitizer.quoted(column.name()) + example + "?",
                        COLUMNS,
                        isUnclear ? Optional.empty() : Optional.of(likely.id()))
                .flatMap(id -> KebabCaseEnum.of(HistoryColumn.class, id));
    }

    /// Only the first column of a kind counts, except for statuses.
    private HistoryColumn used(int position) {
        HistoryColumn column = evident.get(position);
        return column == HistoryColumn.STATUS || evident.indexOf(column) == position ? column : HistoryColumn.IGNORE;
    }

    /// Marks under an unknown header may mean solved, or something else, such as "Premium". That needs no question if
    /// another column already says which problems aren't solved.
    private boolean mayBeStatus(int position) {
        boolean isUnused = switch (used(position)) {
            case IGNORE -> true;
            case DIFFICULTY -> !HistoryColumn.DIFFICULTY.holdsMost(table.cells(position));
            case TITLE -> mayBeMarksInsteadOfTitles(position);
            case NUMBER, LINK, DATE, STATUS -> false;
        };
        return isUnused && !namesUnsolved() && table.marks(position).mayBeStatus();
    }

    /// Without a header, any text passes for titles, but those don't repeat, and a link doesn't need one.
    private boolean mayBeMarksInsteadOfTitles(int position) {
        ColumnMarks marks = table.marks(position);
        return marks.header().isEmpty()
                && table.knownTitles(position) == 0
                && (evident.contains(HistoryColumn.LINK)
                        || Set.copyOf(marks.cells()).size() < table.entries().size());
    }

    private boolean namesUnsolved() {
        return IntStream.range(0, evident.size())
                .filter(i -> evident.get(i) == HistoryColumn.STATUS)
                .mapToObj(table::marks)
                .anyMatch(marks -> marks.hasBlanks() || marks.cells().stream().anyMatch(ListWords::isNo));
    }

    /// Whether a column such as `#` may number something other than problems, and no title or link can confirm it.
    private boolean mayCountRows(int position) {
        if (!hasVagueNumbers(position)
                || evident.contains(HistoryColumn.TITLE)
                || evident.contains(HistoryColumn.LINK)) {
            return false;
        }
        return ColumnGuesser.countsRows(table.cells(position)) || evident.contains(HistoryColumn.IGNORE);
    }

    private boolean hasVagueNumbers(int position) {
        return !header.isEmpty()
                && used(position) == HistoryColumn.NUMBER
                && !NAMES_PROBLEMS.matcher(header.get(position)).find();
    }

    private void readRow(
            Row row, List<HistoryColumn> columns, Function<Row, Optional<Boolean>> status, Findings findings) {
        Function<HistoryColumn, String> value = column -> ProblemTable.cell(row, columns.indexOf(column));
        String text = ProblemTable.text(row);
        List<Mention> mentions = mentions(row, value, date(row, columns));
        if (row.open()) {
            findings.skipLine(row.line(), text, "its quote never closes, so the lines below it are left out, too");
        } else if (mentions.isEmpty()
                || (hasOnlyPositions && mentions.getFirst().name().title().isEmpty())
                || ListWords.speaksOfSolving(text)
                || table.isHeaderOrTotal(row)) {
            skipUnlessHeading(row, "it names no problem", findings);
        } else if (!header.isEmpty() && row.cells().stream().skip(header.size()).anyMatch(cell -> !cell.isEmpty())) {
            findings.skipLine(row.line(), text, "it has more cells than the header");
        } else if (value.apply(HistoryColumn.NUMBER).matches("(?i)[\\d.,]+e[-+]?\\d+")) {
            findings.skipLine(row.line(), text, "its number has an exponent, and may be rounded");
        } else if (findings.wantsUnsolved()) {
            mentions.forEach(findings::add);
            findings.describe(row.line(), details(row, value));
        } else {
            Optional<Boolean> isSolved = status.apply(row);
            if (isSolved.orElse(false)) {
                mentions.forEach(findings::add);
            } else if (isSolved.isPresent()) {
                findings.skipLine(row.line(), text, Findings.UNSOLVED);
            }
        }
    }

    private RowDetails details(Row row, Function<HistoryColumn, String> value) {
        String number = number(value);
        String title = HumanFormat.oneLine(value.apply(HistoryColumn.TITLE));
        return new RowDetails(
                HistoryColumn.NUMBER.holds(number) ? ProblemName.parse(number).number() : 0,
                title,
                ListWords.difficulty(value.apply(HistoryColumn.DIFFICULTY)),
                RowDetails.frequency(ProblemTable.cell(row, frequencyColumn)));
    }

    private static String number(Function<HistoryColumn, String> value) {
        return value.apply(HistoryColumn.NUMBER).replaceFirst("^(\\d)[,.\\h](\\d{3})$", "$1$2"); // 1,143
    }

    static String date(Row row, List<HistoryColumn> columns) {
        return ProblemTable.cell(row, columns.indexOf(HistoryColumn.DATE)).replaceFirst("(?i)^([-–—]|n/?a|null)$", "");
    }

    private List<Mention> mentions(Row row, Function<HistoryColumn, String> value, String date) {
        String title = value.apply(HistoryColumn.TITLE);
        String number = number(value);
        String difficulty = value.apply(HistoryColumn.DIFFICULTY);
        String linked = ProblemTable.hasLink(value.apply(HistoryColumn.LINK)) ? value.apply(HistoryColumn.LINK) : title;
        List<Mention> links = Mention.links(row.line(), difficulty + " " + linked, date);
        if (!links.isEmpty()) {
            return links.stream().distinct().toList();
        }
        Optional<Named> named = parser.parse(HumanFormat.oneLine(title));
        boolean hasOwnNumber = named.filter(Named::isLabeled).isPresent() || title.matches("\\d+\\. .*");
        if (HistoryColumn.NUMBER.holds(number) && !hasOwnNumber) {
            String text = named.map(found -> found.name().text()).orElse(title);
            named = Optional.of(
                    new Named(ProblemName.of(ProblemName.parse(number).number(), text), false));
        }
        // Text that's alone in its row may be a heading.
        Mention.Origin origin = ProblemTable.isAlone(row) ? Mention.Origin.USER : Mention.Origin.TABLE;
        return named.map(found -> found.at(row.line(), origin, date, difficulty)).stream()
                .toList();
    }
}
