package onsite.app.career.applications;

import io.javalin.http.Context;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.web.FormParams;
import onsite.career.application.Application;
import onsite.career.application.Appointment;
import onsite.career.application.Appointment.Kind;
import onsite.career.application.DateLabels;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.LoopPhase;

/// An application's form values and validation errors. The second date's field names end in 2, and so on.
public final class ApplicationForm extends Form {
    /// The hidden field with the version that the form was opened with.
    private static final String SEEN = "seen";

    private static final String ON = "on";
    private static final String NOTES = "notes";
    private static final String LINK = "link";
    private static final String KIND = "next";
    private static final String DATE = "date";
    private static final String TIME = "time";
    private static final String WORDS = "what";
    private static final List<String> DETAILS = List.of("company", "role", "contact", "email", "topic", LINK, NOTES);
    private static final int DATES_MAX = 30;
    private static final int LINK_MAX = 2000;
    private static final List<String> DATES =
            IntStream.range(0, DATES_MAX).boxed().flatMap(ApplicationForm::row).toList();

    private ApplicationForm(Map<String, String> values) {
        super(values);
    }

    private static String suffix(int row) {
        return row == 0 ? "" : String.valueOf(row + 1);
    }

    private static Stream<String> row(int row) {
        return Stream.of(KIND, DATE, TIME, WORDS).map(field -> field + suffix(row));
    }

    static ApplicationForm of(Application now) {
        Map<String, String> values = new HashMap<>(Map.of(
                "company",
                now.company(),
                "role",
                now.role(),
                "contact",
                now.contact(),
                "email",
                now.email(),
                "topic",
                now.topic(),
                LINK,
                now.link().orElse(""),
                NOTES,
                now.notes()));
        for (int row = 0; row < now.dates().size(); row++) {
            Appointment each = now.dates().get(row);
            values.put(
                    KIND + suffix(row),
                    each.phase().map(LoopPhase::id).orElse(each.kind().id()));
            values.put(DATE + suffix(row), each.date().toString());
            values.put(TIME + suffix(row), each.time().map(LocalTime::toString).orElse(""));
            values.put(WORDS + suffix(row), each.words());
        }
        return new ApplicationForm(values);
    }

    /// Prefills the date in the short forms for a new application and for a stage's date.
    static ApplicationForm on(LocalDate day) {
        return new ApplicationForm(Map.of(ON, day.toString()));
    }

    static ApplicationForm details(Context context) {
        return typed(context, Stream.concat(DETAILS.stream(), DATES.stream()).toArray(String[]::new));
    }

    static ApplicationForm typed(Context context, String... fields) {
        return typed(FormParams.typed(context, List.of(fields), Integer.MAX_VALUE));
    }

    /// Reports values that are too long, without truncating them.
    static ApplicationForm typed(Map<String, String> values) {
        var form = new ApplicationForm(values);
        values.forEach((field, value) -> {
            int max = switch (field) {
                case NOTES -> ApplicationStore.NOTES_MAX;
                case LINK -> LINK_MAX;
                default -> ApplicationStore.LINE_MAX;
            };
            if (value.length() > max) {
                form.complain(
                        field,
                        String.format(Locale.US, "Use at most %,d characters. This has %,d.", max, value.length()));
            }
        });
        return form;
    }

    /// The field-name suffix of each date row to show: the filled rows, plus a blank one.
    public List<String> rows() {
        int used = IntStream.range(0, DATES_MAX)
                        .filter(row -> row(row).anyMatch(this::has))
                        .max()
                        .orElse(-1)
                + 1;
        return IntStream.range(0, Math.min(used + 1, DATES_MAX))
                .mapToObj(ApplicationForm::suffix)
                .toList();
    }

    /// Parses the field `on`; empty if it's invalid or in the future.
    Optional<LocalDate> pastDay(LocalDate today) {
        String advice = "Enter today's date or an earlier one, such as " + today + ".";
        require(ON, advice);
        return read(
                ON,
                text -> InputParser.pastDate(text, today)
                        .then(day -> day.isAfter(today)
                                ? ParseResult.refuse(DateLabels.full(day) + " is in the future. " + advice)
                                : ParseResult.of(day)));
    }

    public boolean isWrong(String... fields) {
        return Stream.of(fields).anyMatch(field -> !complaint(field).isEmpty());
    }

    /// Whether two versions differ in anything that this form shows.
    static boolean differ(Application one, Application other) {
        return !of(one).values().equals(of(other).values());
    }

    /// Three-way merge: keeps this form's edits, and takes the rest from the version saved in the meantime.
    ///
    /// @param opened the version that the form was opened with
    ApplicationForm outdated(Application opened, Application now) {
        ApplicationForm before = of(opened);
        ApplicationForm theirs = of(now);
        Map<String, String> values = new HashMap<>(values());
        Stream.concat(DETAILS.stream().map(List::of), Stream.of(DATES))
                .filter(fields -> fields.stream().allMatch(field -> value(field).equals(before.value(field))))
                .flatMap(List::stream)
                .forEach(field -> values.put(field, theirs.value(field)));
        var form = new ApplicationForm(values);
        form.complain(SEEN, "outdated");
        return form;
    }

    /// Whether another version was saved in the meantime.
    public boolean isOutdated() {
        return !complaint(SEEN).isEmpty();
    }

    /// Empty if any field is invalid.
    Optional<Application> read(Application before, LocalDate today) {
        require("company", "Enter the name of the company.");
        Optional<String> link = read(LINK, ApplicationForm::link);
        ApplicationForm saved = of(before);
        List<Appointment> dates = IntStream.range(0, DATES_MAX)
                .mapToObj(row -> appointment(suffix(row), saved, today))
                .flatMap(Optional::stream)
                .toList();
        return hasComplaints()
                ? Optional.empty()
                : Optional.of(new Application(
                                value("company"),
                                value("role"),
                                before.stage(),
                                before.outcome(),
                                value("contact"),
                                value("email"),
                                value("topic"),
                                value(NOTES),
                                Optional.empty(),
                                Optional.of(dates),
                                link,
                                before.preparation()))
                        .map(read -> read.dates().equals(before.dates()) ? read : read.caughtUp(today));
    }

    private Optional<Appointment> appointment(String row, ApplicationForm saved, LocalDate today) {
        Optional<LoopPhase> phase = LoopPhase.of(value(KIND + row));
        Optional<Kind> kind = phase.map(_ -> Kind.INTERVIEW).or(() -> KebabCaseEnum.of(Kind.class, value(KIND + row)));
        Optional<LocalDate> date = read(DATE + row, text -> InputParser.date(text, today));
        Optional<LocalTime> time = read(TIME + row, InputParser::time);
        if (kind.isPresent()) {
            require(DATE + row, "Enter the date, or choose \"Nothing planned\".");
        } else if (Stream.of(DATE + row, TIME + row, WORDS + row)
                .anyMatch(field -> has(field) && !value(field).equals(saved.value(field)))) {
            complain(KIND + row, "Choose what happens on this day.");
        }
        if (kind.filter(Kind.OTHER::equals).isPresent()) {
            require(WORDS + row, "Enter what you're going to do.");
        }
        return kind.flatMap(what -> date.map(day -> new Appointment(what, day, time, value(WORDS + row), phase)));
    }

    static ParseResult<String> link(String text) {
        String link = text.contains(":/") ? text : "https://" + text;
        return Application.isLink(link)
                ? ParseResult.of(link)
                : ParseResult.refuse("This isn't a link. Paste the address of the job posting.");
    }
}
