package onsite.app.plan;

import io.javalin.http.Context;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.store.StoredInterviewTarget;
import onsite.app.web.Form;
import onsite.app.web.FormParams;
import onsite.exercise.Language;
import onsite.exercise.interview.Level;

/// The interview target form, with its current values.
///
/// @param fields the date, the hours, and comma-separated dates off
public record InterviewTargetForm(
        List<Option> companies,
        List<Option> levels,
        Form fields,
        List<Option> daysOff,
        List<Option> languages,
        List<Option> known,
        List<Option> lists) {

    /// An option of a select, radio group or checkbox list.
    public record Option(String value, String label, boolean chosen) {}

    public InterviewTargetForm {
        companies = List.copyOf(companies);
        levels = List.copyOf(levels);
        daysOff = List.copyOf(daysOff);
        languages = List.copyOf(languages);
        known = List.copyOf(known);
        lists = List.copyOf(lists);
    }

    static InterviewTargetForm of(Optional<StoredInterviewTarget> target, StudyPlanService planning) {
        return form(
                planning,
                company -> target.flatMap(StoredInterviewTarget::company)
                        .filter(slug -> slug.text().equals(company))
                        .isPresent(),
                level -> target.map(StoredInterviewTarget::level)
                        .orElse(Level.SENIOR)
                        .id()
                        .equals(level),
                target.map(there -> there.date().toString())
                        .orElse(planning.today().plusWeeks(12).toString()),
                target.map(there -> hours(there.minutesADay())).orElse("3"),
                day -> target.map(there -> there.daysOff().contains(DayOfWeek.valueOf(day)))
                        .orElse(false),
                target.stream()
                        .flatMap(there -> there.datesOff().stream())
                        .map(LocalDate::toString)
                        .collect(Collectors.joining(", ")),
                language -> target.stream()
                        .flatMap(there -> there.languages().stream())
                        .anyMatch(l -> l.id().equals(language)),
                topic -> target.map(there -> there.known().contains(topic)).orElse(false),
                target.flatMap(StoredInterviewTarget::list).orElse("")::equals);
    }

    /// Refills the form from the request, so that nothing has to be retyped.
    static InterviewTargetForm typed(Context context, StudyPlanService planning) {
        return form(
                planning,
                FormParams.field(context, "company")::equals,
                FormParams.field(context, "level")::equals,
                answered(context, "date"),
                FormParams.field(context, "hours"),
                context.formParams("off")::contains,
                FormParams.field(context, "dates-off"),
                context.formParams("language")::contains,
                context.formParams("known")::contains,
                FormParams.field(context, "list")::equals);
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
                FormParams.field(context, "list"));
    }

    /// A field's value, or the user's choice if the value was ambiguous.
    private static String answered(Context context, String field) {
        return FormParams.typed(context, List.of(field), Integer.MAX_VALUE).getOrDefault(field, "");
    }

    private static InterviewTargetForm form(
            StudyPlanService planning,
            Predicate<String> company,
            Predicate<String> level,
            String date,
            String hours,
            Predicate<String> dayOff,
            String datesOff,
            Predicate<String> language,
            Predicate<String> known,
            Predicate<String> list) {
        return new InterviewTargetForm(
                planning.companies().stream()
                        .map(c -> option(c.slug().text(), c.name(), company))
                        .toList(),
                Stream.of(Level.values())
                        .map(l -> option(l.id(), l.label(), level))
                        .toList(),
                new Form(Map.of("date", date, "hours", hours, "dates-off", datesOff)),
                Stream.of(DayOfWeek.values())
                        .map(day -> option(day.name(), day.getDisplayName(TextStyle.SHORT, Locale.US), dayOff))
                        .toList(),
                Stream.of(Language.values())
                        .map(l -> option(l.id(), l.label(), language))
                        .toList(),
                planning.topics().entrySet().stream()
                        .map(topic -> option(topic.getKey(), topic.getValue(), known))
                        .toList(),
                planning.lists().stream()
                        .map(each -> option(each.id(), each.name(), list))
                        .toList());
    }

    private static Option option(String value, String label, Predicate<String> chosen) {
        return new Option(value, label, chosen.test(value));
    }

    private static String hours(int minutes) {
        return minutes % 60 == 0 ? String.valueOf(minutes / 60) : String.valueOf(Math.round(minutes / 0.6) / 100.0);
    }
}
