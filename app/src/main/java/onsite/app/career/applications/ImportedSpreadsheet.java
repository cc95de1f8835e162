package onsite.app.career.applications;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.text.Csv.Row;
import onsite.app.platform.text.TableReader;

/// The cells of a table of applications, with its header found and its columns named.
///
/// @param above the rows before the header
/// @param header empty if the table has none
/// @param isHeaderUnsure whether the first row could be a header as well as an application
/// @param names of the columns, all different
record ImportedSpreadsheet(
        List<Row> above, Optional<Row> header, boolean isHeaderUnsure, List<String> names, List<Row> rows) {

    private static final List<ImportColumn> USUAL =
            List.of(ImportColumn.COMPANY, ImportColumn.ROLE, ImportColumn.APPLIED, ImportColumn.LINK);
    private static final Pattern BLANK = Pattern.compile("(?i)|[-–—↳]|n/a|null");
    private static final Pattern CHECKBOX = Pattern.compile("(?i)yes|no|true|false|[ynx✓✔✅]");
    private static final Pattern DATA =
            Pattern.compile("(?i)[0-9][-/.][0-9]|^[0-9]|^[a-z]{3,9}\\.? [0-9]{1,2}\\b|://|\\.com|day$");
    private static final Pattern TOTAL =
            Pattern.compile("(?i)((grand |sub)?totals?|sum|summe|summary|count|average|gesamt|[a-z]+ rate)"
                    + "( (applications|applied|companies|jobs|sent))?( ?[:=(].*| [0-9].*)?"
                    + "|[0-9]+ (applications|companies|jobs|total)\\b.*");
    private static final Pattern TALLY = Pattern.compile("[0-9 .,%]+|[\\p{L} ]+: ?[0-9]+%?|[0-9]+ [\\p{L} ]+");

    /// A heading, a month or a remark, if it's alone on its line.
    private static final Pattern REMARK =
            Pattern.compile("(?is)[#*=-].*|.*:.*|[^\\p{L}]*|(week|q) ?[0-9].*|(january|february|march|april|may"
                    + "|june|july|august|september|october|november|december)( [0-9]{4})?");

    /// @param isFirstRowData whether the user said that an ambiguous first row isn't a header
    static ImportedSpreadsheet of(String text, boolean isFirstRowData) {
        List<Row> all = TableReader.rows(text, ImportedSpreadsheet::knownHeader);
        int head = knownHeader(all);
        boolean unsure = false;
        if (head < 0 && all.size() > 1) {
            int first = Math.max(0, indexOf(all, row -> filled(row).count() > 1));
            unsure = filled(all.get(first))
                    .noneMatch(cell -> DATA.matcher(cell).find()
                            || ApplicationStatus.read(cell).isPresent());
            head = unsure && !isFirstRowData ? first : -1;
        }
        if (head < 0) {
            int width = Math.max(TableReader.fewestCells(all), Math.min(USUAL.size(), TableReader.mostCells(all)));
            List<String> names = distinct(Collections.nCopies(width, ""));
            return new ImportedSpreadsheet(List.of(), Optional.empty(), unsure, names, all);
        }
        return new ImportedSpreadsheet(
                all.subList(0, head),
                Optional.of(all.get(head)),
                unsure,
                distinct(all.get(head).cells()),
                all.subList(head + 1, all.size()));
    }

    private static List<String> distinct(List<String> names) {
        var seen = new HashSet<String>();
        List<String> distinct = new ArrayList<>();
        for (String each : names) {
            String name = each.replaceAll("\\s+", " ");
            distinct.add(name.isEmpty() || !seen.add(name) ? "Column " + (distinct.size() + 1) : name);
        }
        return distinct;
    }

    private static int indexOf(List<Row> rows, Predicate<Row> test) {
        return IntStream.range(0, rows.size())
                .filter(i -> test.test(rows.get(i)))
                .findFirst()
                .orElse(-1);
    }

    /// Index of the first row with a company header, or else with two other known headers; -1 if there is none.
    /// Below a row with three known headers, "Company" is just a value.
    private static int knownHeader(List<Row> rows) {
        int head = indexOf(rows, row -> filled(row).anyMatch(ImportedSpreadsheet::namesCompany));
        if (head >= 0 && !isAnotherHeader(rows.get(head))) {
            int earlier = indexOf(
                    rows.subList(0, head),
                    row -> filled(row).filter(ImportedSpreadsheet::isName).count() > 2);
            head = earlier >= 0 ? earlier : head;
        }
        return head >= 0
                ? head
                : indexOf(
                        rows,
                        row -> filled(row).filter(ImportedSpreadsheet::isName).count() > 1);
    }

    private static boolean namesCompany(String cell) {
        return cell.chars().noneMatch(Character::isDigit)
                && ImportColumn.named(cell).equals(Optional.of(ImportColumn.COMPANY));
    }

    /// "Applied" and "Interview" could also be an application's status.
    private static boolean isName(String cell) {
        return (ImportColumn.named(cell).isPresent()
                        || !ImportColumn.vaguelyNamed(cell).isEmpty())
                && ApplicationStatus.read(cell).isEmpty();
    }

    /// Whether a row below the header is the header of another table.
    static boolean isAnotherHeader(Row row) {
        return filled(row).anyMatch(ImportedSpreadsheet::namesCompany)
                && filled(row).filter(ImportedSpreadsheet::isName).count() > 1;
    }

    /// Whether a row is a total or a heading. A company called Total has a role or a date beside it.
    static boolean isSummary(Row row) {
        List<String> cells = filled(row).toList();
        return (cells.size() <= 1 && REMARK.matcher(String.join("", cells)).matches())
                || statusHeading(row).isPresent()
                || (cells.size() == 2
                        && cells.getLast().matches("[0-9]{1,3}%?")
                        && ApplicationStatus.read(cells.getFirst()).isPresent())
                || (cells.stream().anyMatch(TOTAL.asMatchPredicate())
                        && cells.stream().allMatch(TOTAL.asMatchPredicate().or(TALLY.asMatchPredicate())));
    }

    /// A status that is alone in the first cell of its row, as in `## Rejected`.
    static Optional<String> statusHeading(Row row) {
        if (filled(row).count() != 1) {
            return Optional.empty();
        }
        return Optional.of(cell(row, 0))
                .map(cell -> cell.replaceFirst("^#+ *", ""))
                .filter(cell -> ApplicationStatus.read(cell).isPresent());
    }

    static Stream<String> filled(Row row) {
        return row.cells().stream().filter(BLANK.asMatchPredicate().negate());
    }

    /// Empty for a missing cell or a placeholder such as `n/a`.
    static String cell(Row row, int column) {
        String cell = column < row.cells().size() ? row.cells().get(column) : "";
        return BLANK.matcher(cell).matches() ? "" : cell;
    }

    /// The cells of a column that aren't empty.
    Stream<String> cells(int column) {
        return rows.stream().map(row -> cell(row, column)).filter(cell -> !cell.isEmpty());
    }

    /// Whether the letters of any column name match this regex.
    boolean has(String names) {
        return this.names.stream().map(ImportColumn::letters).anyMatch(name -> name.matches(names));
    }

    boolean isFromLinkedIn() {
        return has("resumename|questionandanswers") && has("applicationdate");
    }

    boolean hasCheckboxes(int column) {
        return all(column, CHECKBOX.asMatchPredicate());
    }

    /// The stage or outcome that a column of checkboxes or dates is named after, as in "Offer?".
    Optional<String> stage(int column) {
        String name =
                names.get(column).replaceAll("(?i)\\?|\\bdate\\b|\\(y/n\\)", "").strip();
        if (!all(column, CHECKBOX.asMatchPredicate().or(DATA.asPredicate()))) {
            return Optional.empty();
        }
        return ApplicationStatus.read(name)
                .filter(status -> !status.equals(ApplicationStatus.APPLIED) && !status.equals(ApplicationStatus.SAVED))
                .map(_ -> name);
    }

    private boolean all(int column, Predicate<String> test) {
        return cells(column).findAny().isPresent() && cells(column).allMatch(test);
    }

    /// Guesses each column's meaning. Unrecognized columns go into the notes.
    List<ImportColumn> columns() {
        var columns = new ArrayList<>(Collections.nCopies(names.size(), ImportColumn.NOTES));
        for (int i = 0; i < names.size(); i++) {
            ImportColumn column = column(i);
            if (column.repeats() || !columns.contains(column)) {
                columns.set(i, column);
            }
        }
        for (int i = 0; i < names.size(); i++) {
            for (ImportColumn vague : ImportColumn.vaguelyNamed(names.get(i))) {
                boolean fits = switch (vague) {
                    case TIME -> columns.contains(ImportColumn.INTERVIEW) && !columns.contains(vague);
                    case STATUS ->
                        cells(i).anyMatch(cell -> ApplicationStatus.read(cell).isPresent())
                                && !(ImportColumn.letters(names.get(i)).equals("response") && columns.contains(vague));
                    default -> !columns.contains(vague);
                };
                if (fits && columns.get(i) == ImportColumn.NOTES) {
                    columns.set(i, vague);
                }
            }
        }
        return columns;
    }

    private ImportColumn column(int index) {
        if (header.isEmpty()) {
            if (index > 0 && all(index, cell -> ApplicationStatus.read(cell).isPresent())) {
                return ImportColumn.STATUS;
            }
            return index < USUAL.size() ? USUAL.get(index) : ImportColumn.NOTES;
        }
        String name = names.get(index);
        if (isFromLinkedIn() && ImportColumn.letters(name).startsWith("contact")) {
            return ImportColumn.SKIP; // the applicant's own email and phone number
        }
        ImportColumn named = ImportColumn.named(name).orElse(ImportColumn.NOTES);
        if ((named == ImportColumn.NOTES || hasCheckboxes(index))
                && stage(index).isPresent()
                && !has(".*(status|stage)|list(name)?")) {
            return ImportColumn.STATUS;
        }
        if (named.isDate() && hasCheckboxes(index)) {
            return named == ImportColumn.APPLIED && !has(".*(status|stage)") ? ImportColumn.STATUS : ImportColumn.NOTES;
        }
        return named;
    }
}
