package onsite.app.study.plan;

import io.javalin.http.Context;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.web.FormParams;
import onsite.coach.plan.InterviewTargetValidator;
import onsite.coach.plan.StudyTime;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;

/// The interview target form, with its current values.
///
/// @param fields those with one value
/// @param checked the values of each list of checkboxes
public record InterviewTargetForm(StudyPlanService planning, Form fields, Map<String, List<String>> checked) {
    /// An option of a select or a list of checkboxes.
    public record Option(String value, String label, boolean chosen) {}

    static InterviewTargetForm of(Optional<StoredInterviewTarget> stored, StudyPlanService planning) {
        if (stored.isEmpty()) {
            String date = planning.today().plusWeeks(12).toString();
            var usual = new Form(Map.of("level", Level.SENIOR.id(), "date", date, "hours", "3"));
            return new InterviewTargetForm(planning, usual, Map.of());
        }
        StoredInterviewTarget target = stored.get();
        var values = new HashMap<>(Map.ofEntries(
                Map.entry("company", target.company().map(Slug::text).orElse("")),
                Map.entry("level", target.level().id()),
                Map.entry("date", target.date().toString()),
                Map.entry("hours", hours(target.time())),
                Map.entry("dates-off", String.join(", ", texts(target.datesOff(), LocalDate::toString))),
                Map.entry("list", target.list().orElse(""))));
        for (DayOfWeek day : DayOfWeek.values()) {
            int minutes = target.time().on(day);
            if (minutes != usual(target.time(), day)) {
                values.put(WeeklyHoursParser.field(day), InterviewTargetValidator.hours(minutes));
            }
        }
        Map<String, List<String>> checked = Map.ofEntries(
                Map.entry("off", texts(target.daysOff(), DayOfWeek::name)),
                Map.entry("language", texts(target.languages(), Language::id)),
                Map.entry("known", List.copyOf(target.known())));
        return new InterviewTargetForm(planning, new Form(values), checked);
    }

    /// Such as `2`, or `1, 3` if weekends differ.
    private static String hours(StudyTime time) {
        return IntStream.of(usual(time, DayOfWeek.MONDAY), usual(time, DayOfWeek.SUNDAY))
                .distinct()
                .mapToObj(InterviewTargetValidator::hours)
                .collect(Collectors.joining(", "));
    }

    /// The minutes that the field for all days gives this one.
    private static int usual(StudyTime time, DayOfWeek day) {
        return day.compareTo(DayOfWeek.SATURDAY) < 0 ? time.usual() : time.on(DayOfWeek.SATURDAY);
    }

    private static <T> List<String> texts(Set<T> values, Function<T, String> text) {
        return values.stream().map(text).toList();
    }

    /// Refills the form from the request, so that nothing has to be retyped.
    static InterviewTargetForm typed(Context context, StudyPlanService planning) {
        var values = new HashMap<>(Map.of("date", answered(context, "date")));
        List.of("company", "level", "hours", "dates-off", "list")
                .forEach(name -> values.put(name, FormParams.field(context, name)));
        hoursByDay(context).forEach((day, hours) -> values.put(WeeklyHoursParser.field(day), hours));
        return new InterviewTargetForm(planning, new Form(values), context.formParamMap());
    }

    static InterviewTargetInput words(Context context) {
        List<String> off = new ArrayList<>(context.formParams("off"));
        off.add(FormParams.field(context, "dates-off"));
        return new InterviewTargetInput(
                FormParams.field(context, "company"),
                "",
                FormParams.field(context, "level"),
                answered(context, "date"),
                "",
                FormParams.field(context, "hours"),
                String.join(",", off),
                String.join(",", context.formParams("language")),
                String.join(",", context.formParams("known")),
                FormParams.field(context, "list"),
                hoursByDay(context));
    }

    private static Map<DayOfWeek, String> hoursByDay(Context context) {
        return Stream.of(DayOfWeek.values())
                .collect(Collectors.toMap(day -> day, day -> FormParams.field(context, WeeklyHoursParser.field(day))));
    }

    /// A field's value, or the user's choice if the value was ambiguous.
    private static String answered(Context context, String field) {
        return FormParams.typed(context, List.of(field), Integer.MAX_VALUE).getOrDefault(field, "");
    }

    public List<Option> companies() {
        return options("company", planning.companies(), each -> each.slug().text(), Company::name);
    }

    public List<Option> levels() {
        return options("level", List.of(Level.values()), Level::id, Level::label);
    }

    public List<Option> lists() {
        return options("list", planning.lists(), ProblemList::id, ProblemList::name);
    }

    public List<Option> daysOff() {
        List<DayOfWeek> days = List.of(DayOfWeek.values());
        return options("off", days, DayOfWeek::name, day -> day.getDisplayName(TextStyle.SHORT, Locale.US));
    }

    /// The fields for the hours of single days, with their labels.
    public SequencedMap<String, String> days() {
        SequencedMap<String, String> days = new LinkedHashMap<>();
        for (DayOfWeek day : DayOfWeek.values()) {
            days.put(WeeklyHoursParser.field(day), day.getDisplayName(TextStyle.FULL, Locale.US));
        }
        return days;
    }

    public List<Option> languages() {
        return options("language", Language.PROGRAMMING, Language::id, Language::label);
    }

    public List<Option> known() {
        return options("known", planning.topics().entrySet(), Map.Entry::getKey, Map.Entry::getValue);
    }

    private <T> List<Option> options(
            String field, Collection<T> all, Function<T, String> value, Function<T, String> label) {
        List<String> chosen = fields.has(field) ? List.of(fields.value(field)) : checked.getOrDefault(field, List.of());
        return all.stream()
                .map(each -> new Option(value.apply(each), label.apply(each), chosen.contains(value.apply(each))))
                .toList();
    }
}
