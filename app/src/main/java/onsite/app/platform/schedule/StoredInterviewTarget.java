package onsite.app.platform.schedule;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.coach.plan.StudyTime;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;

/// The interviews that the candidate is preparing for, with their study settings. The stored one has only the
/// interviews that belong to no application; `InterviewSchedule` adds the others.
///
/// @param company its slug, which may no longer be in the content folder; empty for a typical loop
/// @param date of the interview
/// @param minutesADay on the days of the week that `minutesByDay` doesn't name
/// @param known topics
/// @param startedOn the day on which they began to prepare for that date
/// @param at when it was saved
/// @param list the id of a known list of problems to work through, such as `neetcode-150`
/// @param firstDate of the interview, if it was rescheduled
/// @param others their other interviews, in order
/// @param unplanned the [Interview#key] of each application's interview that a plan of version 1 didn't have
/// @param details of the interview; empty in a form, and in the plans of version 1
public record StoredInterviewTarget(
        Optional<Slug> company,
        Level level,
        LocalDate date,
        int minutesADay,
        SortedSet<DayOfWeek> daysOff,
        SortedSet<LocalDate> datesOff,
        SortedSet<Language> languages,
        SortedSet<String> known,
        LocalDate startedOn,
        Instant at,
        Optional<String> list,
        Optional<LocalDate> firstDate,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Interview> others,

        Optional<Details> details,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> unplanned,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        SortedMap<DayOfWeek, Integer> minutesByDay) {
    public static final JournalEntryKind<StoredInterviewTarget> KIND =
            JournalEntryKind.of("target", StoredInterviewTarget.class, Trait.LATEST_WINS);

    /// A target that leaves out no interview, and has the same hours on every day.
    public StoredInterviewTarget(
            Optional<Slug> company,
            Level level,
            LocalDate date,
            int minutesADay,
            SortedSet<DayOfWeek> daysOff,
            SortedSet<LocalDate> datesOff,
            SortedSet<Language> languages,
            SortedSet<String> known,
            LocalDate startedOn,
            Instant at,
            Optional<String> list,
            Optional<LocalDate> firstDate,
            List<Interview> others,
            Optional<Details> details) {
        this(
                company,
                level,
                date,
                minutesADay,
                daysOff,
                datesOff,
                languages,
                known,
                startedOn,
                at,
                list,
                firstDate,
                others,
                details,
                List.of(),
                new TreeMap<>());
    }

    /// @param application its id
    /// @param phase empty for the whole loop
    /// @param goal whether the plan itself keeps the date, because no application has it
    /// @param placeholder the date that Onsite or a teacher chose, because the candidate had none
    public record Details(
            Optional<String> application,
            Optional<LoopPhase> phase,
            boolean goal,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<LocalDate> placeholder) {

        public static final Details GOAL = new Details(Optional.empty(), Optional.empty(), true);

        public Details(Optional<String> application, Optional<LoopPhase> phase, boolean goal) {
            this(application, phase, goal, Optional.empty());
        }
    }

    public record Interview(
            Optional<Slug> company, LocalDate date, Optional<LocalDate> firstDate, Optional<Details> details) {

        public Optional<String> application() {
            return details.flatMap(Details::application);
        }

        public Optional<LoopPhase> phase() {
            return details.flatMap(Details::phase);
        }

        /// Whether it's the date of an application.
        public boolean isAppointment() {
            return details.filter(each -> !each.goal()).isPresent();
        }

        /// False if the date is only something to plan toward.
        public boolean hasDate() {
            return isAppointment()
                    || (application().isEmpty()
                            && !details.flatMap(Details::placeholder).equals(Optional.of(date)));
        }

        /// Identifies an application's interview until it's rescheduled.
        public String key() {
            return application().orElse("") + "/" + date;
        }

        public Interview with(Details other) {
            return new Interview(company, date, firstDate, Optional.of(other));
        }

        /// The date that identifies the interview in calendars, even after it's rescheduled.
        public LocalDate originalDate() {
            return firstDate.orElse(date);
        }
    }

    public StoredInterviewTarget {
        others = List.copyOf(others);
        unplanned = List.copyOf(unplanned);
        daysOff = copy(daysOff);
        datesOff = copy(datesOff);
        languages = copy(languages);
        known = copy(known);
        minutesByDay = Collections.unmodifiableSortedMap(new TreeMap<>(minutesByDay));
        int least = minutesByDay.values().stream().reduce(minutesADay, Math::min);
        if (least < 1) {
            throw new IllegalArgumentException(least + " minutes a day is not enough");
        }
    }

    public StudyTime time() {
        return StudyTime.of(minutesADay, minutesByDay);
    }

    public boolean isOff(LocalDate day) {
        return daysOff.contains(day.getDayOfWeek()) || datesOff.contains(day);
    }

    /// That day, or the next one that's neither off nor an interview's. After the last interview, every day counts.
    public LocalDate studyDayFrom(LocalDate day) {
        Set<LocalDate> interviews = all().map(Interview::date).collect(Collectors.toSet());
        LocalDate last = Collections.max(interviews);
        LocalDate next = day;
        while (!next.isBefore(startedOn) && next.isBefore(last) && (isOff(next) || interviews.contains(next))) {
            next = next.plusDays(1);
        }
        return next;
    }

    /// Whether the plan teaches the patterns one by one.
    public boolean followsPaths() {
        return list.equals(Optional.of(Curriculum.LIST));
    }

    public Interview interview() {
        return new Interview(company, date, firstDate, details);
    }

    /// The interviews from a day on, in order.
    public List<Interview> from(LocalDate day) {
        return all().filter(each -> !each.date().isBefore(day)).toList();
    }

    public Stream<Interview> all() {
        return Stream.concat(Stream.of(interview()), others.stream()).sorted(Comparator.comparing(Interview::date));
    }

    /// This target, with the first interview from a day on as its own. Unchanged if all are over.
    public StoredInterviewTarget asOf(LocalDate day) {
        return from(day).stream()
                .findFirst()
                .map(next -> with(next, all(), startedOn, at))
                .orElse(this);
    }

    /// This target, saved after another one. Its interview replaces one with the same company or date, or one
    /// without a company. All others stay.
    public StoredInterviewTarget replacing(StoredInterviewTarget before, LocalDate today) {
        List<Interview> ahead = before.from(today);
        Optional<Interview> changed = ahead.stream()
                .filter(each -> each.company().isEmpty()
                        || each.company().equals(company)
                        || each.date().equals(date))
                .min(Comparator.comparing((Interview each) -> !each.company().equals(company))
                        .thenComparing(each -> !each.date().equals(date)));
        var own = new Interview(
                company,
                date,
                changed.flatMap(each -> each.date().equals(date) ? each.firstDate() : Optional.of(each.originalDate())),
                details.or(() -> changed.filter(each ->
                                each.company().equals(company) && each.date().equals(date))
                        .flatMap(Interview::details)));
        Stream<Interview> kept = ahead.stream().filter(each -> !changed.equals(Optional.of(each)));
        boolean goesOn = before.date.equals(date) || ahead.size() > (changed.isPresent() ? 1 : 0);
        return with(own, kept, goesOn ? before.startedOn : startedOn, at).asOf(today);
    }

    /// This target without one interview; empty if no other one is ahead.
    public Optional<StoredInterviewTarget> without(Interview removed, LocalDate today, Instant now) {
        List<Interview> kept =
                from(today).stream().filter(each -> !each.equals(removed)).toList();
        return kept.stream().findFirst().map(next -> with(next, kept.stream(), startedOn, now));
    }

    /// The same settings for these interviews.
    public StoredInterviewTarget with(Interview own, Stream<Interview> all, LocalDate start, Instant saved) {
        return new StoredInterviewTarget(
                own.company(),
                level,
                own.date(),
                minutesADay,
                daysOff,
                datesOff,
                languages,
                known,
                start,
                saved,
                list,
                own.firstDate(),
                all.filter(each -> !each.equals(own)).toList(),
                own.details(),
                unplanned,
                minutesByDay);
    }

    private static <T> SortedSet<T> copy(Collection<T> words) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(words));
    }

    public StoredInterviewTarget withList(Optional<String> other, Instant now) {
        return new StoredInterviewTarget(
                company,
                level,
                date,
                minutesADay,
                daysOff,
                datesOff,
                languages,
                known,
                startedOn,
                now,
                other,
                firstDate,
                others,
                details,
                unplanned,
                minutesByDay);
    }

    public StoredInterviewTarget leavingOut(List<String> keys, Instant saved) {
        return new StoredInterviewTarget(
                company,
                level,
                date,
                minutesADay,
                daysOff,
                datesOff,
                languages,
                known,
                startedOn,
                saved,
                list,
                firstDate,
                others,
                details,
                keys,
                minutesByDay);
    }

    public StoredInterviewTarget withTime(StudyTime time) {
        return new StoredInterviewTarget(
                company,
                level,
                date,
                time.usual(),
                daysOff,
                datesOff,
                languages,
                known,
                startedOn,
                at,
                list,
                firstDate,
                others,
                details,
                unplanned,
                new TreeMap<>(time.byDay()));
    }
}
