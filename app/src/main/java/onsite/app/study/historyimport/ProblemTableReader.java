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
    private static final int COLUMNS_MAX = 100;
    private static final int HEADER_ROWS = 30;
    private static final int SAMPLE_ROWS = 100;
    private static final Pattern NO_ENTRY = Pattern.compile("(?is)#+ .*|(total|sum|count)\\b[^a-z]*");

    private static final Pattern NAMES_PROBLEMS = Pattern.compile("(?i)problem|question|leet ?code|\\blc\\b|frontend");

    private static final List<Choice> COLUMNS = Stream.of(HistoryColumn.values())
            .map(column -> new Choice(column.id(), column.label))
            .toList();

    private final ProblemIndex index;
    private final EntryParser parser;
    private final BoardReader board;
    private final List<Row> above;
    private final List<String> header;
    private final Optional<Row> guessedHeader;
    private final List<Row> rows;

    /// The rows that aren't headings or totals.
    private final List<Row> entries;

    private final List<HistoryColumn> evident = new ArrayList<>();
    private final boolean hasTabs;

    /// Whether the numbers beside the titles count the rows, so that a row without a title is empty.
    private final boolean hasOnlyPositions;

    /// Negative if there is none.
    private final int frequencyColumn;

    ProblemTableReader(ProblemIndex index, String text) {
        this.index = index;
        this.parser = new EntryParser(index);
        List<Row> all = TableReader.rows(text, ProblemTableReader::headerIndex);
        board = new BoardReader(parser, all);
        int known = headerIndex(all);
        boolean isGuessed = known < 0 && startsWithUnknownHeader(all);
        int head = isGuessed ? 0 : known;
        guessedHeader = isGuessed ? Optional.of(all.getFirst()) : Optional.empty();
        above = all.subList(0, Math.max(head, 0));
        header = head < 0 ? List.of() : all.get(head).cells();
        rows = all.subList(head + 1, all.size());
        entries = rows.stream().filter(row -> !isHeading(row)).toList();
        hasTabs = text.contains("\t");
        frequencyColumn =
                header.stream().map(RowDetails::namesFrequency).toList().indexOf(true);
        int width = Math.min(COLUMNS_MAX, head < 0 ? TableReader.mostCells(rows) : header.size());
        for (int i = 0; i < width; i++) {
            evident.add(column(i));
        }
        int firstDate = evident.indexOf(HistoryColumn.DATE);
        if (head >= 0
                && firstDate < evident.lastIndexOf(HistoryColumn.DATE)
                && header.get(firstDate).matches("(?i)first.*")) {
            evident.set(firstDate, HistoryColumn.IGNORE);
        }
        ignorePositions();
        findTitles();
        int numbers = evident.indexOf(HistoryColumn.NUMBER);
        hasOnlyPositions = numbers >= 0
                && hasVagueNumbers(numbers)
                && (evident.contains(HistoryColumn.TITLE) || evident.contains(HistoryColumn.LINK))
                && countsRows(cells(numbers));
    }

    private HistoryColumn column(int position) {
        ColumnMarks marks = marks(position);
        if (marks.speakOfSolving()) {
            return HistoryColumn.STATUS;
        }
        HistoryColumn column = HistoryColumn.of(marks.header(), marks.cells());
        if (column == HistoryColumn.IGNORE && guessedHeader.isPresent() && !marks.areKnownMarks()) {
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
                && entries.size() > 1
                && marks.cells().stream().allMatch(ListWords::isMark);
        return areOnesAndZeros && header.isEmpty() ? HistoryColumn.IGNORE : column;
    }

    private ColumnMarks marks(int position) {
        List<String> cells = entries.stream()
                .map(row -> cell(row, position))
                .filter(cell -> !cell.isEmpty())
                .toList();
        return new ColumnMarks(
                index, header.isEmpty() ? "" : header.get(position), cells, cells.size() < entries.size());
    }

    private boolean isHeading(Row row) {
        String text = text(row);
        return row.cells().equals(header)
                || NO_ENTRY.matcher(text).matches()
                || (isAlone(row)
                        && !hasLink(text)
                        && (ListWords.isStatus(text) || parser.parse(text).isEmpty()));
    }

    private static boolean hasLink(String text) {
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

    /// Of two columns of numbers, one that counts the rows isn't LeetCode's.
    private void ignorePositions() {
        for (int i = 0; i < evident.size(); i++) {
            if (evident.get(i) == HistoryColumn.NUMBER
                    && Collections.frequency(evident, HistoryColumn.NUMBER) > 1
                    && rows.size() > 1
                    && countsRows(cells(i))) {
                evident.set(i, HistoryColumn.IGNORE);
            }
        }
    }

    private static boolean countsRows(List<String> cells) {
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
                && !cells(links).stream().allMatch(ProblemTableReader::hasLink)) {
            evident.set(links, HistoryColumn.TITLE); // some of its titles have a link
            return;
        }
        int best = -1;
        int numbers = evident.indexOf(HistoryColumn.NUMBER);
        long most = guessedHeader.isPresent() || (numbers >= 0 && countsRows(cells(numbers))) ? 0 : 1;
        for (int i = 0; i < evident.size(); i++) {
            boolean isText = evident.get(i) == HistoryColumn.TITLE || evident.get(i) == HistoryColumn.IGNORE;
            long titles = isText ? knownTitles(i) : 0;
            if (titles > most) {
                best = i;
                most = titles;
            }
        }
        int first = evident.indexOf(HistoryColumn.TITLE);
        if (best >= 0 && (first < 0 || most > 2 * knownTitles(first))) {
            evident.replaceAll(column -> column == HistoryColumn.TITLE ? HistoryColumn.IGNORE : column);
            evident.set(best, HistoryColumn.TITLE);
        }
    }

    private long knownTitles(int column) {
        return cells(column).stream()
                .limit(SAMPLE_ROWS)
                .flatMap(cell -> parser.parse(cell).stream())
                .flatMap(named -> index.listed(named.name().title()).stream())
                .map(ProblemIndex.Entry::number)
                .distinct()
                .count();
    }

    private static int headerIndex(List<Row> rows) {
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

    private List<String> cells(int column) {
        return rows.stream()
                .map(row -> cell(row, column))
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    static String cell(Row row, int column) {
        return column >= 0 && column < row.cells().size() ? row.cells().get(column) : "";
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
                .anyMatch(i -> evident.get(i) == HistoryColumn.IGNORE && marks(i).areKnownMarks());
    }

    /// Whether it says how often a company asks each problem.
    boolean hasFrequencies() {
        return frequencyColumn >= 0;
    }

    boolean listsApplications() {
        List<List<String>> columns =
                IntStream.range(0, evident.size()).mapToObj(this::cells).toList();
        JobApplicationSigns signs = JobApplicationSigns.of(header, columns);
        return isWide() && signs.suffice(false) && signs.suffice(hasProblems());
    }

    private boolean hasProblems() {
        int titles = evident.indexOf(HistoryColumn.TITLE);
        return header.stream().anyMatch(NAMES_PROBLEMS.asPredicate())
                || HistoryColumn.DIFFICULTY.holdsMost(cells(evident.indexOf(HistoryColumn.DIFFICULTY)))
                || rows.stream().anyMatch(row -> hasLink(text(row)))
                || (titles >= 0 && knownTitles(titles) > 0);
    }

    /// Whether it has nothing that could be the back of a card, or a header that no deck would have.
    boolean isOnlyHistory() {
        boolean hasProgress =
                evident.contains(HistoryColumn.STATUS) || evident.contains(HistoryColumn.DATE) || hasKnownMarks();
        return fits() && hasProgress && (!header.isEmpty() || Collections.frequency(evident, HistoryColumn.TITLE) <= 1);
    }

    void read(ImportAnswers answers, Findings findings) {
        if (TableReader.mostCells(rows) > COLUMNS_MAX) {
            throw new BadInputException("This table has more than 100 columns, the limit for a history.");
        }
        List<Row> all = Stream.concat(above.stream(), rows.stream()).toList();
        findings.keep(IntStream.range(0, evident.size()).mapToObj(this::heading).toList(), all);
        if (listsApplications()) {
            rows.forEach(row -> findings.skipLine(row.line(), text(row), "it looks like a job application"));
            return;
        }
        for (Row row : above) {
            skipUnlessHeading(row, "it's above the header", findings);
        }
        guessedHeader.ifPresent(row -> findings.skipLine(row.line(), text(row), "it looks like a header"));
        List<HistoryColumn> columns = new ArrayList<>();
        for (int i = 0; i < evident.size(); i++) {
            askColumn(i, answers, findings.wantsUnsolved()).ifPresent(columns::add);
        }
        if (columns.size() == evident.size()) {
            Function<Row, Optional<Boolean>> isSolved = findings.wantsUnsolved()
                    ? _ -> Optional.of(true)
                    : new RowStatuses(index, columns, all, entries, new StatusQuestions(answers))::isSolved;
            rows.forEach(row -> readRow(row, columns, isSolved, findings));
        }
    }

    /// A list of problems to do doesn't report headings, or rows that have only details.
    private void skipUnlessHeading(Row row, String cause, Findings findings) {
        String text = text(row);
        boolean isHeading = row.cells().equals(header)
                || NO_ENTRY.matcher(text).matches()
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
        List<String> cells = cells(position);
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
            case DIFFICULTY -> !HistoryColumn.DIFFICULTY.holdsMost(cells(position));
            case TITLE -> mayBeMarksInsteadOfTitles(position);
            case NUMBER, LINK, DATE, STATUS -> false;
        };
        return isUnused && !namesUnsolved() && marks(position).mayBeStatus();
    }

    /// Without a header, any text passes for titles, but those don't repeat, and a link doesn't need one.
    private boolean mayBeMarksInsteadOfTitles(int position) {
        ColumnMarks marks = marks(position);
        return marks.header().isEmpty()
                && knownTitles(position) == 0
                && (evident.contains(HistoryColumn.LINK)
                        || Set.copyOf(marks.cells()).size() < entries.size());
    }

    private boolean namesUnsolved() {
        return IntStream.range(0, evident.size())
                .filter(i -> evident.get(i) == HistoryColumn.STATUS)
                .mapToObj(this::marks)
                .anyMatch(marks -> marks.hasBlanks() || marks.cells().stream().anyMatch(ListWords::isNo));
    }

    /// Whether a column such as `#` may number something other than problems, and no title or link can confirm it.
    private boolean mayCountRows(int position) {
        if (!hasVagueNumbers(position)
                || evident.contains(HistoryColumn.TITLE)
                || evident.contains(HistoryColumn.LINK)) {
            return false;
        }
        return countsRows(cells(position)) || evident.contains(HistoryColumn.IGNORE);
    }

    private boolean hasVagueNumbers(int position) {
        return !header.isEmpty()
                && used(position) == HistoryColumn.NUMBER
                && !NAMES_PROBLEMS.matcher(header.get(position)).find();
    }

    private void readRow(
            Row row, List<HistoryColumn> columns, Function<Row, Optional<Boolean>> status, Findings findings) {
        Function<HistoryColumn, String> value = column -> cell(row, columns.indexOf(column));
        String text = text(row);
        List<Mention> mentions = mentions(row, value, date(row, columns));
        if (row.open()) {
            findings.skipLine(row.line(), text, "its quote never closes, so the lines below it are left out, too");
        } else if (mentions.isEmpty()
                || (hasOnlyPositions && mentions.getFirst().name().title().isEmpty())
                || ListWords.speaksOfSolving(text)
                || row.cells().equals(header)
                || NO_ENTRY.matcher(text).matches()) {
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
                RowDetails.frequency(cell(row, frequencyColumn)));
    }

    private static String number(Function<HistoryColumn, String> value) {
        return value.apply(HistoryColumn.NUMBER).replaceFirst("^(\\d)[,.\\h](\\d{3})$", "$1$2"); // 1,143
    }

    static String date(Row row, List<HistoryColumn> columns) {
        return cell(row, columns.indexOf(HistoryColumn.DATE)).replaceFirst("(?i)^([-–—]|n/?a|null)$", "");
    }

    private List<Mention> mentions(Row row, Function<HistoryColumn, String> value, String date) {
        String title = value.apply(HistoryColumn.TITLE);
        String number = number(value);
        String difficulty = value.apply(HistoryColumn.DIFFICULTY);
        String linked = hasLink(value.apply(HistoryColumn.LINK)) ? value.apply(HistoryColumn.LINK) : title;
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
        Mention.Origin origin = isAlone(row) ? Mention.Origin.USER : Mention.Origin.TABLE;
        return named.map(found -> found.at(row.line(), origin, date, difficulty)).stream()
                .toList();
    }
}
