package onsite.app.career;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.store.Applications.Listed;
import onsite.app.store.Journal;
import onsite.app.text.Words;
import onsite.career.application.Application;
import onsite.career.application.Appointment;
import onsite.career.application.Outcome;
import onsite.career.application.Stage;
import onsite.career.typed.Reading;
import onsite.catalog.text.Wording;
import onsite.exercise.Identified;

/// Many applications at once, from a spreadsheet. Each row is read like the form of an application.
///
/// The header names the columns, and those that Onsite doesn't know go into the notes. Without a
/// header, the columns are company, role, date applied and link.
final class ApplicationTable {
    /// What people call each column.
    private static final Map<String, Pattern> HEADERS =
            Map.ofEntries(
                    column("company", "company|companyname|employer|organi[sz]ation"),
                    column("role", "role|position|title|job|jobtitle"),
                    column("on", "applied|appliedon|dateapplied|applieddate|applicationdate|date"),
                    column("stage", "stage|status"),
                    column("link", "link|url|posting|job(link|url|posting)"),
                    column("contact", "contact|contactname|recruiter"),
                    column("email", "email|contactemail|recruiteremail"),
                    column("notes", "notes?|comments?"),
                    column("date", "interview|interviewdate|nextinterview"),
                    column("time", "time|interviewtime"),
                    column("date2", "offerdeadline"));

    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}]");
    private static final Pattern BLANK = Pattern.compile("(?i)|-|n/a");
    private static final List<String> USUAL = List.of("Company", "Role", "Applied", "Link");
    private static final Pattern NUMERIC =
            Pattern.compile("([0-9]{1,2})[/-]([0-9]{1,2})[/-]([0-9]{4}|[0-9]{2})");

    /// How to read `03/12/2027`.
    enum Order implements Identified {
        MDY,
        DMY
    }

    private final LocalDate today;
    private final List<String> header;
    private final List<String> fields;
    private final Optional<Order> order;
    private final List<Listed> listed = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<Csv.Row> skipped;

    /// @param order empty to go by the dates that can only be read one way
    ApplicationTable(String text, Optional<Order> order, LocalDate today) {
        this.today = today;
        List<Csv.Row> all = split(text);
        int head = header(all);
        List<Csv.Row> rows = all.subList(head + 1, all.size());
        this.header = head < 0 ? USUAL : all.get(head).cells();
        this.fields = header.stream().map(ApplicationTable::field).toList();
        this.skipped = all.subList(0, Math.max(0, head));
        this.order = order.or(() -> order(rows));
        // One row with an empty cell too many may have a comma in its text. All of them don't.
        boolean alike =
                rows.size() > 1
                        && rows.stream().map(row -> row.cells().size()).distinct().count() == 1;
        for (Csv.Row row : rows) {
            List<String> extra = row.cells().stream().skip(header.size()).toList();
            if (row.open()) {
                complain(row, "A quote opens here and never closes. Close it, or remove it.");
            } else if (!extra.isEmpty() && !(alike && extra.stream().allMatch(String::isEmpty))) {
                complain(
                        row,
                        "It has %s values for %s columns. %s"
                                .formatted(
                                        row.cells().size(),
                                        header.size(),
                                        head < 0
                                                ? "Add a first line that names the columns."
                                                : "Remove the extra comma, or put quotes around text that has one."));
            } else if (!row.cells().equals(header)) {
                read(row);
            }
        }
        if (text.indexOf(0) >= 0) {
            problems.clear();
            problems.add("This isn't text. Save the spreadsheet as CSV first.");
        } else if (head < 0
                && alike
                && rows.getFirst().cells().size() > USUAL.size()
                && !problems.isEmpty()) {
            problems.clear();
            problems.add(
                    "No column is called \"Company\". Name the columns in the first line, in English.");
        } else if (rows.isEmpty()) {
            problems.add("There are no applications in this text. Put one on each line.");
        }
    }

    /// Each names its line. Nothing can be added unless this is empty.
    List<String> problems() {
        return problems;
    }

    /// By the separator that gives the widest header, or else the most cells.
    private static List<Csv.Row> split(String text) {
        record Split(List<Csv.Row> rows, int columns, int cells) {}
        return Stream.of('\t', ',', ';', '|')
                .map(separator -> Csv.rows(text, separator))
                .map(rows -> new Split(rows, columns(rows), fewestCells(rows)))
                .max(Comparator.comparingInt(Split::columns).thenComparingInt(Split::cells))
                .orElseThrow()
                .rows();
    }

    private static int columns(List<Csv.Row> rows) {
        int head = header(rows);
        return head < 0 ? 0 : rows.get(head).cells().size();
    }

    private static int fewestCells(List<Csv.Row> rows) {
        return rows.stream().mapToInt(row -> row.cells().size()).min().orElse(0);
    }

    private static Map.Entry<String, Pattern> column(String field, String names) {
        return Map.entry(field, Pattern.compile(names));
    }

    private static int header(List<Csv.Row> rows) {
        return IntStream.range(0, rows.size())
                .filter(i ->
                        rows.get(i).cells().stream()
                                .map(ApplicationTable::field)
                                .anyMatch("company"::equals))
                .findFirst()
                .orElse(-1);
    }

    /// Empty for a column that Onsite doesn't know.
    private static String field(String name) {
        String letters = letters(name);
        return HEADERS.entrySet().stream()
                .filter(each -> each.getValue().matcher(letters).matches())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    private static String letters(String text) {
        return NO_LETTER.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    private static Optional<Order> order(List<Csv.Row> rows) {
        List<Order> orders =
                rows.stream()
                        .flatMap(row -> row.cells().stream())
                        .map(NUMERIC::matcher)
                        .filter(Matcher::matches)
                        .flatMap(date ->
                                Integer.parseInt(date.group(1)) > 12
                                        ? Stream.of(Order.DMY)
                                        : Integer.parseInt(date.group(2)) > 12
                                                ? Stream.of(Order.MDY)
                                                : Stream.empty())
                        .distinct()
                        .toList();
        return orders.size() == 1 ? Optional.of(orders.getFirst()) : Optional.empty();
    }

    private String inOrder(String date) {
        Matcher parts = NUMERIC.matcher(date);
        if (order.isEmpty() || !parts.matches()) {
            return date;
        }
        int month = order.get() == Order.MDY ? 1 : 2;
        return String.format(
                Locale.ROOT,
                "%s%s-%02d-%02d",
                parts.group(3).length() == 2 ? "20" : "",
                parts.group(3),
                Integer.parseInt(parts.group(month)),
                Integer.parseInt(parts.group(3 - month)));
    }

    private void read(Csv.Row row) {
        Map<String, String> values = new HashMap<>();
        Map<String, String> columns = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        for (int i = 0; i < Math.min(header.size(), row.cells().size()); i++) {
            String field = fields.get(i);
            String cell = row.cells().get(i);
            boolean known = !field.isEmpty() && columns.putIfAbsent(field, header.get(i)) == null;
            if (BLANK.matcher(cell).matches()) {
                continue;
            }
            if (known && !field.equals("notes")) {
                values.put(field, field.matches("on|date2?") ? inOrder(cell) : cell);
            } else {
                notes.add(known || header.get(i).isEmpty() ? cell : header.get(i) + ": " + cell);
            }
        }
        values.put("notes", String.join("\n", notes));
        if (values.getOrDefault("contact", "").matches("[^\\s@]+@[^\\s@]+")
                && !values.containsKey("email")) {
            // Emails greet the contact by name.
            values.put("email", values.remove("contact"));
        }
        values.putIfAbsent("on", today.toString());
        if (values.containsKey("date") || values.containsKey("time")) {
            values.put("next", Appointment.Kind.INTERVIEW.id());
        }
        if (values.containsKey("date2")) {
            values.put("next2", Appointment.Kind.ANSWER.id());
        }
        ApplicationForm form = ApplicationForm.typed(values);
        Optional<LocalDate> on = form.pastDay(today);
        Application start =
                form.read("stage", ApplicationTable::stage).orElse(Application.to("", ""));
        form.read(start, today).ifPresent(each -> listed.add(new Listed(each, on.orElseThrow())));
        Stream.concat(columns.keySet().stream(), Stream.of("company", "date", "notes"))
                .distinct()
                .filter(form::isWrong)
                .forEach(field ->
                        problems.add(
                                "Line %s, %s: %s"
                                        .formatted(
                                                row.line(),
                                                columns.getOrDefault(field, field),
                                                form.problem(field))));
    }

    private static Reading<Application> stage(String text) {
        Application blank = Application.to("", "");
        return switch (letters(text)) {
            case "applied", "submitted", "waiting", "pending", "noresponse", "ghosted" ->
                    Reading.of(blank);
            case "screen",
                    "screening",
                    "phonescreen",
                    "phoneinterview",
                    "recruiterscreen",
                    "recruitercall" ->
                    Reading.of(blank.at(Stage.SCREEN));
            case "onsite", "final", "finalround" -> Reading.of(blank.at(Stage.ONSITE));
            case "offer", "offered" -> Reading.of(blank.at(Stage.OFFER));
            case "signed" -> Reading.of(blank.at(Stage.SIGNED));
            case "rejected" -> Reading.of(blank.ended(Outcome.REJECTED));
            case "withdrawn", "withdrew" -> Reading.of(blank.ended(Outcome.WITHDRAWN));
            default ->
                    Reading.refuse(
                            Wording.quoted(text)
                                    + " isn't a stage. Use applied, phone screen, onsite, offer, signed, rejected or withdrawn.");
        };
    }

    private void complain(Csv.Row row, String sentence) {
        problems.add("Line " + row.line() + ": " + sentence);
    }

    /// Adds the applications, except for roles that are already on the board.
    ///
    /// @return what happened, in sentences
    List<String> addTo(Journal journal, ZoneId zone, Instant now, RandomGenerator random) {
        List<Listed> added =
                journal.applications().addMissing(listed, ApplicationTable::key, zone, now, random);
        Set<Listed> isNew = new HashSet<>(added);
        List<String> known =
                listed.stream()
                        .filter(each -> !isNew.contains(each))
                        .map(each -> name(each.application()))
                        .toList();
        List<String> sentences = new ArrayList<>();
        sentences.add("Added " + Words.count(added.size(), "application", "applications") + ".");
        if (added.stream().anyMatch(Listed::hasMoved)) {
            sentences.add(
                    "Stages after \"Applied\" count from today. To correct one, open the application and choose \"Fix a mistake\".");
        }
        if (!known.isEmpty()) {
            sentences.add(
                    "Already on your board, and not changed: " + String.join(", ", known) + ".");
        }
        if (!skipped.isEmpty()) {
            sentences.add(
                    "Skipped "
                            + Words.count(skipped.size(), "line", "lines")
                            + " above the header.");
        }
        return sentences;
    }

    private static String key(Application application) {
        return name(application).toLowerCase(Locale.ROOT);
    }

    private static String name(Application application) {
        return application.company()
                + (application.role().isEmpty() ? "" : " (" + application.role() + ")");
    }
}
