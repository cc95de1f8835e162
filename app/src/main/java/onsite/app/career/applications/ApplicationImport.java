package onsite.app.career.applications;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.ApplicationStore.ImportedApplication;
import onsite.app.platform.store.Journal;
import onsite.app.platform.text.Csv.Row;
import onsite.app.platform.text.ImportDateParser;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.text.TextLayout;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;
import onsite.catalog.text.ErrorText;
import onsite.exercise.text.HumanFormat;

/// Parses a job tracker's export or a spreadsheet into applications, and records how each column and status was
/// interpreted. Every line is either imported or reported as skipped.
public final class ApplicationImport {
    public static final SizeLimit SIZE = new SizeLimit(5, "a table", "Split it into smaller files.");
    public static final int ROWS_MAX = 100_000;
    private static final int COLUMNS_MAX = 200;
    private static final String NO_STATUS = "(empty)";

    /// @param example its first value; may be empty
    public record ReadColumn(String name, ImportColumn column, String example) {}

    /// @param id a [ApplicationStatus] id, or `skip`; empty if unrecognized
    /// @param lines the number of lines with this status
    public record ReadStatus(String text, String id, int lines) {
        String label() {
            return ApplicationStatus.withId(id).map(ApplicationStatus::label).orElse(id.isEmpty() ? "?" : "Leave out");
        }
    }

    private record Kept(Row row, ImportedApplication listed, boolean hasDate) {}

    private final ImportedSpreadsheet sheet;
    private final ImportMappingOverrides overrides;
    private final List<ImportColumn> columns = new ArrayList<>();
    private final ImportStatusDetector statusTexts;
    private final ApplicationStatus withoutStatus;
    private final List<String> dateCells;
    private final ImportDateParser dates;
    private final Optional<String> refusal;
    private final Map<String, ReadStatus> statuses = new LinkedHashMap<>();
    private final Map<String, Kept> kept = new LinkedHashMap<>();
    private final List<ImportedApplication> listed;
    private final List<String> problems = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    ApplicationImport(String text, ImportMappingOverrides overrides, LocalDate today) {
        this.overrides = overrides;
        Optional<String> unfit = unfit(text);
        ImportedSpreadsheet whole = ImportedSpreadsheet.of(unfit.isPresent() ? "" : text, overrides.isFirstRowData());
        unfit = unfit.or(() -> unfit(whole));
        this.sheet = unfit.isPresent() ? ImportedSpreadsheet.of("", false) : whole;
        List<ImportColumn> guessed = sheet.columns();
        List<Optional<ImportColumn>> chosen =
                sheet.names().stream().map(overrides::column).toList();
        for (int i = 0; i < guessed.size(); i++) {
            ImportColumn guess = guessed.get(i);
            boolean taken = !guess.repeats() && chosen.contains(Optional.of(guess));
            columns.add(chosen.get(i).orElse(taken ? ImportColumn.NOTES : guess));
        }
        this.statusTexts = new ImportStatusDetector(sheet, columns);
        // LinkedIn's list of saved jobs has no status.
        boolean saved = sheet.has("saveddate|datesaved") && !columns.contains(ImportColumn.APPLIED);
        this.withoutStatus = saved ? ApplicationStatus.SAVED : ApplicationStatus.APPLIED;
        this.dateCells = indexes()
                .filter(i -> columns.get(i).isDate())
                .flatMap(sheet::cells)
                .toList();
        Optional<ImportDateParser.Order> order = overrides.order().or(() -> ImportDateParser.order(dateCells));
        if (order.isEmpty() && sheet.isFromLinkedIn()) {
            order = Optional.of(ImportDateParser.Order.MDY);
        }
        this.dates = new ImportDateParser(order, today);
        this.refusal = unfit.or(this::unfitColumns);
        if (refusal.isEmpty()) {
            readRows();
        }
        this.listed = kept.values().stream().map(Kept::listed).toList();
    }

    private Stream<Integer> indexes() {
        return IntStream.range(0, columns.size()).boxed();
    }

    private static Optional<String> unfit(String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length > SIZE.bytes()) {
            return Optional.of(SIZE.refusal("This text"));
        }
        if (text.indexOf(0) < 0) {
            return Optional.empty();
        }
        return Optional.of("This isn't text. Save the spreadsheet as CSV first.");
    }

    private static Optional<String> unfit(ImportedSpreadsheet sheet) {
        if (sheet.rows().size() > ROWS_MAX || sheet.names().size() > COLUMNS_MAX) {
            return Optional.of(String.format(
                    Locale.US,
                    "This table has %,d rows and %,d columns. The limit is %,d rows and %d columns. %s",
                    sheet.rows().size(),
                    sheet.names().size(),
                    ROWS_MAX,
                    COLUMNS_MAX,
                    SIZE.advice()));
        }
        if (!sheet.rows().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("There are no applications in this text. Put one on each line.");
    }

    private Optional<String> unfitColumns() {
        if (lacksCompany()) {
            return Optional.of("No column is called \"Company\". Which of these holds the company name: %s?"
                    .formatted(TextLayout.cut(String.join(", ", sheet.names()), 200)));
        }
        return columns.stream()
                .filter(each -> !each.repeats() && Collections.frequency(columns, each) > 1)
                .findFirst()
                .map(each -> "Two columns are set to \"" + each.label() + "\". Change one of them.");
    }

    private void readRows() {
        sheet.above().forEach(row -> skip(row, "it's above the header"));
        // An extra empty cell in one row suggests an unquoted comma. If every row has one, it's just padding.
        boolean alike = sheet.rows().size() > 1
                && sheet.rows().stream()
                                .map(row -> row.cells().size())
                                .distinct()
                                .count()
                        == 1;
        for (Row row : sheet.rows()) {
            List<String> extra = row.cells().stream().skip(columns.size()).toList();
            if (sheet.header().filter(it -> it.cells().equals(row.cells())).isPresent()) {
                continue;
            }
            if (ImportedSpreadsheet.isAnotherHeader(row)) {
                complain(row, "A table with other columns starts here. Import it separately.");
                return;
            }
            if (row.open()) {
                complain(row, "A quote opens here and never closes. Close it, or remove it.");
            } else if (!extra.isEmpty() && !(alike && extra.stream().allMatch(String::isEmpty))) {
                complain(
                        row,
                        "It has %s values for %s columns. %s"
                                .formatted(
                                        row.cells().size(),
                                        columns.size(),
                                        sheet.header().isEmpty()
                                                ? "Add a first line that names the columns."
                                                : "Remove the extra comma, or put quotes around text that has one."));
            } else if (ImportedSpreadsheet.isSummary(row)) {
                skip(row, "it looks like a total or a heading");
            } else {
                status(row).ifPresent(status -> read(row, status));
            }
        }
    }

    /// Empty if the line is left out.
    private Optional<ApplicationStatus> status(Row row) {
        String cells = statusTexts.of(row);
        String text = cells.isEmpty() ? NO_STATUS : cells;
        Optional<ApplicationStatus> read = cells.isEmpty() ? Optional.of(withoutStatus) : ApplicationStatus.read(cells);
        String id =
                overrides.status(text).or(() -> read.map(ApplicationStatus::id)).orElse("");
        statuses.merge(
                ImportMappingOverrides.key(text),
                new ReadStatus(text, id, 1),
                (first, _) -> new ReadStatus(first.text(), id, first.lines() + 1));
        if (id.isEmpty()) {
            problems.add(
                    "Line %s, %s: Onsite doesn't know what %s means. Use applied, phone screen, onsite, offer, signed, rejected, withdrawn or saved."
                            .formatted(
                                    row.line(),
                                    sheet.names().get(columns.indexOf(ImportColumn.STATUS)),
                                    ErrorText.quoted(text)));
        } else if (id.equals(ImportMappingOverrides.SKIP)) {
            skip(row, "you chose to skip this status");
        }
        return ApplicationStatus.withId(id);
    }

    private void read(Row row, ApplicationStatus status) {
        var line = new ImportRow(sheet, columns, dates, row);
        line.read(status, problems::add)
                .ifPresent(each -> kept.merge(
                        key(each.application()) + " " + each.on(),
                        new Kept(row, each, line.hasDate()),
                        this::skipRepetition));
    }

    private Kept skipRepetition(Kept first, Kept second) {
        skip(second.row(), "line " + first.row().line() + " has the same company, role and date");
        return first;
    }

    private void complain(Row row, String sentence) {
        problems.add("Line " + row.line() + ": " + sentence);
    }

    private void skip(Row row, String reason) {
        String text = ImportedSpreadsheet.filled(row)
                .collect(Collectors.joining(", "))
                .replace('\n', ' ');
        skipped.add("Skipped line %s, \"%s\": %s.".formatted(row.line(), TextLayout.cut(text, 60), reason));
    }

    /// The reason the whole table was rejected, if it was.
    public Optional<String> refusal() {
        return refusal;
    }

    boolean lacksCompany() {
        return !columns.isEmpty() && !columns.contains(ImportColumn.COMPANY);
    }

    /// Whether the first line could be a header as well as an application.
    public boolean isHeaderUnsure() {
        return sheet.isHeaderUnsure();
    }

    public boolean hasHeader() {
        return sheet.header().isPresent();
    }

    public List<ReadColumn> columns() {
        return indexes()
                .map(i -> new ReadColumn(
                        sheet.names().get(i),
                        columns.get(i),
                        TextLayout.cut(sheet.cells(i).findFirst().orElse(""), 60)))
                .toList();
    }

    public List<ReadStatus> statuses() {
        return List.copyOf(statuses.values());
    }

    /// A date such as `03/12/2027`, if the table has one.
    public Optional<String> ambiguousDate() {
        return ImportDateParser.ambiguous(dateCells);
    }

    /// The date order: `mdy`, `dmy`, or empty if undetermined.
    public String order() {
        return dates.order().map(ImportDateParser.Order::id).orElse("");
    }

    public List<ImportedApplication> listed() {
        return listed;
    }

    /// The lines that Onsite can't read, each with its fix.
    public List<String> problems() {
        return Collections.unmodifiableList(problems);
    }

    /// The lines that aren't applications, and the dates that Onsite had to assume.
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>(skipped);
        int undated = (int) kept.values().stream()
                .filter(each -> !each.hasDate())
                .filter(each -> each.listed().application().stage() != ApplicationStage.SAVED)
                .count();
        if (undated > 0) {
            remarks.add(HumanFormat.count(undated, "application has", "applications have")
                    + " no date, so Onsite uses today's.");
        }
        if (listed.stream().anyMatch(each -> each.hasMoved() && each.since().isEmpty())) {
            remarks.add(
                    "Stages after \"Applied\" count from today. To correct one, open the application and choose \"Fix a mistake\".");
        }
        return remarks;
    }

    /// Adds the applications, except for roles that are already on the board.
    ///
    /// @return what happened, in sentences
    List<String> addTo(Journal journal, ZoneId zone, Instant now, RandomGenerator random) {
        List<ImportedApplication> added =
                new ApplicationStore(journal).addMissing(listed, ApplicationImport::key, zone, now, random);
        Set<ImportedApplication> isNew = new HashSet<>(added);
        List<String> known = listed.stream()
                .filter(each -> !isNew.contains(each))
                .map(each -> name(each.application()))
                .toList();
        List<String> sentences = new ArrayList<>();
        sentences.add("Added " + count(added) + ".");
        if (!known.isEmpty()) {
            sentences.add("Already on your board, and not changed: " + String.join(", ", known) + ".");
        }
        sentences.addAll(remarks());
        return sentences;
    }

    /// Such as `3 applications and 1 saved job`.
    public String count() {
        return count(listed);
    }

    private static String count(List<ImportedApplication> all) {
        int saved = (int) all.stream()
                .filter(it -> it.application().stage() == ApplicationStage.SAVED)
                .count();
        String applications = HumanFormat.count(all.size() - saved, "application");
        String jobs = HumanFormat.count(saved, "saved job");
        return saved == 0 ? applications : saved == all.size() ? jobs : applications + " and " + jobs;
    }

    private static String key(Application application) {
        return name(application).toLowerCase(Locale.ROOT);
    }

    static String name(Application application) {
        return application.company() + (application.role().isEmpty() ? "" : " (" + application.role() + ")");
    }
}
