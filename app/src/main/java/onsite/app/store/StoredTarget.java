package onsite.app.store;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;

/// What the candidate said at one time that they prepare for.
///
/// @param company of the content folder, which may have lost it since; empty for a typical loop
/// @param date of the interview
/// @param known topics
/// @param startedOn the day on which they began to prepare for that date
/// @param at when they said it
/// @param list the id of a known list of problems to work through, such as `neetcode-150`
/// @param firstDate of the interview, if it has moved since
public record StoredTarget(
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
        Optional<LocalDate> firstDate) {

    /// Without a list.
    public StoredTarget(
            Optional<Slug> company,
            Level level,
            LocalDate date,
            int minutesADay,
            SortedSet<DayOfWeek> daysOff,
            SortedSet<LocalDate> datesOff,
            SortedSet<Language> languages,
            SortedSet<String> known,
            LocalDate startedOn,
            Instant at) {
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
                Optional.empty(),
                Optional.empty());
    }

    public StoredTarget {
        daysOff = copy(daysOff);
        datesOff = copy(datesOff);
        languages = copy(languages);
        known = copy(known);
        if (minutesADay < 1) {
            throw new IllegalArgumentException(minutesADay + " minutes a day is not enough");
        }
    }

    /// Keeps when they began to prepare for this date, and what calendars know the interview by.
    public StoredTarget replacing(StoredTarget before, LocalDate today) {
        return new StoredTarget(
                company,
                level,
                date,
                minutesADay,
                daysOff,
                datesOff,
                languages,
                known,
                before.date.equals(date) ? before.startedOn : startedOn,
                at,
                list,
                before.firstDateOf(company, date, today));
    }

    /// The date by which calendars know the interview, even after it moves.
    public LocalDate originalDate() {
        return firstDate.orElse(date);
    }

    /// The `firstDate` of the target that replaces this one. A new date is a new interview if this
    /// one is over, or was with another company.
    public Optional<LocalDate> firstDateOf(Optional<Slug> nextCompany, LocalDate nextDate, LocalDate today) {
        boolean moved = !date.isBefore(today) && (company.isEmpty() || company.equals(nextCompany));
        return date.equals(nextDate) ? firstDate : Optional.of(originalDate()).filter(_ -> moved);
    }

    private static <T> SortedSet<T> copy(Collection<T> words) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(words));
    }
}
