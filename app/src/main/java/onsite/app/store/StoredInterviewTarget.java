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

/// The interview that the candidate is preparing for, with their study settings.
///
/// @param company its slug, which may no longer be in the content folder; empty for a typical loop
/// @param date of the interview
/// @param known topics
/// @param startedOn the day on which they began to prepare for that date
/// @param at when it was saved
/// @param list the id of a known list of problems to work through, such as `neetcode-150`
/// @param firstDate of the interview, if it was rescheduled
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
        Optional<LocalDate> firstDate) {

    public StoredInterviewTarget {
        daysOff = copy(daysOff);
        datesOff = copy(datesOff);
        languages = copy(languages);
        known = copy(known);
        if (minutesADay < 1) {
            throw new IllegalArgumentException(minutesADay + " minutes a day is not enough");
        }
    }

    /// Carries over the start date of the preparation, and the interview's identity in calendars.
    public StoredInterviewTarget replacing(StoredInterviewTarget before, LocalDate today) {
        return new StoredInterviewTarget(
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

    /// The date that identifies the interview in calendars, even after it's rescheduled.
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
