package onsite.app.career.applications;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.schedule.ApplicationStore.ImportedApplication;
import onsite.app.platform.text.Csv.Row;
import onsite.app.platform.text.ImportDateParser;
import onsite.career.application.Application;
import onsite.career.application.Appointment;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;

/// One imported row, validated through [ApplicationForm].
final class ImportRow {
    /// Markdown's `[text](address)`, and Notion's `text (address)`.
    private static final Pattern LINKED = Pattern.compile("\\[?([^\\[\\]]{1,200}?)(?:\\]| )\\((https?://\\S+)\\)");

    private final ImportDateParser dates;
    private final int line;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> names = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final boolean hasDate;

    ImportRow(ImportedSpreadsheet sheet, List<ImportColumn> columns, ImportDateParser dates, Row row) {
        this.dates = dates;
        this.line = row.line();
        for (int i = 0; i < columns.size(); i++) {
            names.putIfAbsent(columns.get(i).field(), sheet.names().get(i));
            String cell = ImportedSpreadsheet.cell(row, i);
            if (!cell.isEmpty()) {
                take(
                        isNote(columns.get(i), cell) ? ImportColumn.NOTES : columns.get(i),
                        sheet.names().get(i),
                        cell);
            }
        }
        values.put("notes", String.join("\n", notes));
        if (values.getOrDefault("contact", "").matches("[^\\s@]+@[^\\s@]+") && !values.containsKey("email")) {
            // Emails greet the contact by name.
            values.put("email", values.remove("contact"));
        }
        this.hasDate = values.putIfAbsent("on", dates.today().toString()) != null;
        if (values.containsKey("date") || values.containsKey("time")) {
            values.put("next", Appointment.Kind.INTERVIEW.id());
        }
        if (values.containsKey("date2")) {
            values.put("next2", Appointment.Kind.ANSWER.id());
        }
    }

    /// A placeholder for an appointment, or a status with a date or a number that would be lost.
    private static boolean isNote(ImportColumn column, String cell) {
        return switch (column) {
            case INTERVIEW, TIME, DEADLINE -> cell.matches("(?i)tb[acd]|none|no|not yet|pending|\\?+");
            case STATUS -> cell.chars().anyMatch(Character::isDigit);
            default -> false;
        };
    }

    /// Whatever fits no field goes into the notes.
    private void take(ImportColumn column, String name, String cell) {
        Matcher linked = LINKED.matcher(cell);
        boolean isLinked = linked.matches();
        switch (column) {
            case COMPANY, ROLE, CONTACT -> {
                values.put(column.field(), (isLinked ? linked.group(1) : cell).replace('\n', ' '));
                if (isLinked) {
                    notes.add(name + ": " + linked.group(2));
                }
            }
            case LINK ->
                ApplicationForm.link(isLinked ? linked.group(2) : cell.replaceAll("^<|>$", ""))
                        .found()
                        .ifPresentOrElse(link -> values.put("link", link), () -> notes.add(name + ": " + cell));
            case INTERVIEW -> {
                values.put("date", dates.day(cell));
                var stamp = ImportDateParser.Stamp.of(cell);
                if (stamp.hasZone()) {
                    notes.add(name + ": " + cell);
                } else if (!stamp.time().isEmpty()) {
                    values.putIfAbsent("time", stamp.time());
                }
            }
            case APPLIED, STATUS_DATE, DEADLINE -> values.put(column.field(), dates.day(cell));
            case EMAIL, TIME -> values.put(column.field(), cell);
            case NOTES -> notes.add(ImportColumn.named(name).equals(Optional.of(column)) ? cell : name + ": " + cell);
            case STATUS, SKIP -> {}
        }
    }

    /// Whether the row says when the candidate applied.
    boolean hasDate() {
        return hasDate;
    }

    /// @param problems gets a sentence for each cell that is unclear; the result is then empty
    Optional<ImportedApplication> read(ApplicationStatus status, Consumer<String> problems) {
        LocalDate today = dates.today();
        LocalDate on = ApplicationForm.typed(values).pastDay(today).orElse(today);
        Map<String, ParseResult<LocalDate>> later = new HashMap<>();
        for (String field : List.of("date", "date2")) {
            Optional.ofNullable(values.get(field)).ifPresent(day -> later.put(field, dates.after(on, day)));
        }
        later.forEach((field, day) -> day.found().ifPresent(it -> values.put(field, it.toString())));
        ApplicationForm form = ApplicationForm.typed(values);
        form.pastDay(today);
        later.forEach(form::accept);
        Optional<LocalDate> since = form.read("since", text -> InputParser.pastDate(text, today))
                .filter(day -> !day.isAfter(today) && (!hasDate || !day.isBefore(on)));
        Application start = Application.to("", "").at(status.stage()).ended(status.outcome());
        Optional<Application> read = form.read(start, today);
        List.of("company", "date", "time", "notes").forEach(it -> names.putIfAbsent(it, it));
        names.forEach((field, name) -> {
            if (form.isWrong(field)) {
                problems.accept("Line %s, %s: %s".formatted(line, name, form.problem(field)));
            }
        });
        return read.map(each -> new ImportedApplication(each, on, since));
    }
}
