package onsite.app.study.plan;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;

/// The unparsed fields of an interview target, from the command line or a form. An empty string means "not given".
///
/// @param company by name or slug
/// @param kind of company, when none is named: `large` or `startup`
/// @param date such as `2026-05-25`
/// @param weeks until the interview, instead of a date
/// @param hours see [WeeklyHoursParser]
/// @param daysOff weekdays and dates
/// @param known roadmap topics
/// @param list of problems to work through, such as `NeetCode 150`, or `none`
public record InterviewTargetInput(
        String company,
        String kind,
        String level,
        String date,
        String weeks,
        String hours,
        String daysOff,
        String languages,
        String known,
        String list,
        Map<DayOfWeek, String> hoursByDay) {
    private static final int WEEKS_MOST = 104;

    public InterviewTargetInput(
            String company,
            String kind,
            String level,
            String date,
            String weeks,
            String hours,
            String daysOff,
            String languages,
            String known,
            String list) {
        this(company, kind, level, date, weeks, hours, daysOff, languages, known, list, Map.of());
    }

    /// The same settings for an interview at no particular company.
    InterviewTargetInput forTypicalCompany(String on) {
        return new InterviewTargetInput("", "large", level, on, "", hours, daysOff, languages, known, list, hoursByDay);
    }

    /// An invalid or ambiguous value. The message says how to fix it.
    public static final class InvalidTargetException extends RuntimeException {
        private final String field;
        private final transient ParseResult<?> reading;

        InvalidTargetException(String sentence) {
            this("company", sentence);
        }

        InvalidTargetException(String field, String sentence) {
            this(field, ParseResult.refuse(sentence));
        }

        InvalidTargetException(String field, ParseResult<?> reading) {
            super(reading.problem());
            this.field = field;
            this.reading = reading;
        }

        /// The parse error, or the clarifying question with its options.
        ParseResult<?> reading() {
            return reading;
        }

        /// The form field to show the message under.
        String field() {
            return field;
        }
    }

    /// Parses the fields.
    ///
    /// @param before the current target, if any, which supplies the omitted values
    /// @throws InvalidTargetException for the first invalid value
    public StoredInterviewTarget read(
            Optional<StoredInterviewTarget> before,
            Collection<Company> companies,
            SortedSet<String> topics,
            List<ProblemList> lists,
            LocalDate today,
            Instant now) {
        LocalDate on = date(before, today);
        Optional<StoredInterviewTarget> same =
                before.filter(target -> target.date().equals(on));
        SortedSet<DayOfWeek> weekdays = new TreeSet<>();
        SortedSet<LocalDate> dates = new TreeSet<>();
        for (String word : words(daysOff.replaceAll(", *([0-9]{4})(?![-/.0-9])", " $1"))) {
            Optional<DayOfWeek> day = weekday(word);
            if (day.isPresent()) {
                weekdays.add(day.get());
            } else {
                dates.add(dayOff(word, today));
            }
        }
        boolean sameDays = daysOff.isBlank() && before.isPresent();
        Optional<Slug> slug = company(before, companies);
        Level chosen = level(before);
        WeeklyHoursParser.Week week = week(before);
        weekdays.addAll(week.daysOff());
        if (sameDays) {
            weekdays.addAll(before.get().daysOff());
        }
        return new StoredInterviewTarget(
                        slug,
                        chosen,
                        on,
                        week.time().usual(),
                        weekdays,
                        sameDays ? before.get().datesOff() : dates,
                        each(languages, before.map(StoredInterviewTarget::languages), InterviewTargetInput::language),
                        each(known, before.map(StoredInterviewTarget::known), word -> topic(word, topics)),
                        same.map(StoredInterviewTarget::startedOn).orElse(today),
                        now,
                        list(before, lists),
                        same.flatMap(StoredInterviewTarget::firstDate),
                        List.of(),
                        Optional.empty())
                .withTime(week.time());
    }

    private Optional<String> list(Optional<StoredInterviewTarget> before, List<ProblemList> lists) {
        String word = comparable(list);
        if (word.isEmpty() || word.equals("none")) {
            return word.isEmpty() ? before.flatMap(StoredInterviewTarget::list) : Optional.empty();
        }
        for (ProblemList each : lists) {
            if (comparable(each.id()).equals(word) || comparable(each.name()).equals(word)) {
                return Optional.of(each.id());
            }
        }
        String names = lists.stream()
                .map(each -> each.name().toLowerCase(Locale.ROOT).replace(' ', '-'))
                .collect(Collectors.joining(", "));
        throw new InvalidTargetException(
                "list", "There's no list called %s. Use %s or none.".formatted(ErrorText.quoted(list.strip()), names));
    }

    private static String comparable(String listName) {
        return listName.toLowerCase(Locale.ROOT).replaceAll("[\\s-]", "");
    }

    private Optional<Slug> company(Optional<StoredInterviewTarget> before, Collection<Company> companies) {
        if (!company.isBlank()) {
            return Optional.of(named(company.strip(), companies).slug());
        }
        return switch (kind.strip().toLowerCase(Locale.ROOT)) {
            case "" -> before.flatMap(StoredInterviewTarget::company);
            case "large" -> Optional.empty();
            case "startup" -> Optional.of(named("startups", companies).slug());
            default ->
                throw new InvalidTargetException("'" + kind + "' isn't a kind of company. Use large or startup.");
        };
    }

    private static Company named(String word, Collection<Company> companies) {
        String asked = word.toLowerCase(Locale.ROOT);
        return companies.stream()
                .filter(company -> company.slug().text().equals(asked)
                        || company.name().toLowerCase(Locale.ROOT).equals(asked)
                        || company.aliases().stream().anyMatch(asked::equalsIgnoreCase))
                .findFirst()
                .orElseThrow(() -> {
                    List<String> slugs =
                            companies.stream().map(each -> each.slug().text()).toList();
                    String hint = ErrorText.nearest(asked, slugs)
                            .map(near -> "; did you mean " + near + "?")
                            .orElse(".");
                    return new InvalidTargetException("There's no company called %s%s Choose one of %s."
                            .formatted(ErrorText.quoted(word), hint, String.join(", ", slugs)));
                });
    }

    private Level level(Optional<StoredInterviewTarget> before) {
        if (level.isBlank()) {
            return before.map(StoredInterviewTarget::level).orElse(Level.SENIOR);
        }
        return Level.of(level.strip().toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new InvalidTargetException(
                        "level", ErrorText.quoted(level.strip()) + " isn't a level. Use " + Level.IDS + "."));
    }

    private LocalDate date(Optional<StoredInterviewTarget> before, LocalDate today) {
        if (!date.isBlank() && !weeks.isBlank()) {
            throw new InvalidTargetException("Give either a date or a number of weeks, not both.");
        }
        if (!date.isBlank()) {
            return value("date", InputParser.date(date, today));
        }
        if (!weeks.isBlank()) {
            return today.plusWeeks(wholeWeeks());
        }
        return before.map(StoredInterviewTarget::date)
                .orElseThrow(() -> new InvalidTargetException(
                        "date",
                        "When is your interview? Give a date, such as "
                                + today.plusWeeks(12)
                                + ", or a number of weeks."));
    }

    private int wholeWeeks() {
        return InputParser.count(weeks, 1, WEEKS_MOST)
                .found()
                .orElseThrow(() -> new InvalidTargetException(
                        ErrorText.quoted(weeks.strip()) + " isn't a number of weeks. Use 1 to " + WEEKS_MOST + "."));
    }

    private WeeklyHoursParser.Week week(Optional<StoredInterviewTarget> before) {
        if (!hours.isBlank()) {
            return WeeklyHoursParser.read(hours, hoursByDay);
        }
        return before.map(target -> new WeeklyHoursParser.Week(target.time(), Set.of()))
                .orElseThrow(() -> new InvalidTargetException(
                        "hours", "How many hours a day do you have? Enter a number such as 3 or 1.5."));
    }

    private static <T> SortedSet<T> each(String list, Optional<SortedSet<T>> before, Function<String, T> read) {
        return list.isBlank()
                ? before.orElseGet(TreeSet::new)
                : words(list).stream().map(read).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Language language(String word) {
        return Language.of(word)
                .orElseThrow(() -> new InvalidTargetException(
                        ErrorText.quoted(word) + " isn't a language that Onsite supports. Use " + Language.IDS + "."));
    }

    private static String topic(String word, SortedSet<String> topics) {
        if (!topics.contains(word)) {
            throw new InvalidTargetException(
                    "There's no topic called " + ErrorText.quoted(word) + ". Use " + String.join(", ", topics) + ".");
        }
        return word;
    }

    private static List<String> words(String list) {
        return Stream.of(list.split(",", -1))
                .map(word -> word.strip().toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty() && !word.equals("none"))
                .toList();
    }

    private static Optional<DayOfWeek> weekday(String word) {
        return word.length() < 3
                ? Optional.empty()
                : Stream.of(DayOfWeek.values())
                        .filter(day -> day.name().toLowerCase(Locale.ROOT).startsWith(word))
                        .findFirst();
    }

    /// Parses one date off. An ambiguous date gets no buttons to choose from, because the field holds several
    /// dates.
    private static LocalDate dayOff(String word, LocalDate today) {
        ParseResult<LocalDate> reading = InputParser.date(word, today);
        return reading.found()
                .orElseThrow(
                        () -> new InvalidTargetException(
                                "dates-off",
                                reading instanceof ParseResult.Question<LocalDate>
                                        ? reading.problem()
                                        : ErrorText.quoted(word)
                                                + " isn't a day of the week (mon, tue, …) or a date. Write dates like Dec 24 or 2026-12-24."));
    }

    private static <T> T value(String field, ParseResult<T> reading) {
        return reading.found().orElseThrow(() -> new InvalidTargetException(field, reading));
    }
}
