package onsite.coach.plan;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.coach.loop.InterviewLoop;
import onsite.exercise.Language;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;

/// The next interview that a candidate prepares for, and how much time they have. [InterviewTargetValidator] validates
/// the values.
///
/// @param company with only the rounds of this interview; empty for a typical loop
/// @param date of the interview; nothing is planned on that day
/// @param daysOff weekly days off
/// @param datesOff individual days off
/// @param languages that the candidate interviews in
/// @param later their other interviews, in order; they may be on the same day
public record InterviewTarget(
        Optional<Company> company,
        Level level,
        LocalDate date,
        StudyTime time,
        Set<DayOfWeek> daysOff,
        Set<LocalDate> datesOff,
        Set<Language> languages,
        List<Interview> later) {

    /// @param company empty for a typical loop
    public record Interview(Optional<Company> company, LocalDate date) {
        public InterviewLoop loop() {
            return company.map(InterviewLoop::of).orElse(InterviewLoop.TYPICAL);
        }

        /// In order, without those that only some roles have.
        public List<Round> rounds() {
            return company.map(Company::usualRounds).orElseGet(() -> Round.typical(LoopPhase.ONSITE));
        }
    }

    public InterviewTarget {
        daysOff = Set.copyOf(daysOff);
        datesOff = Set.copyOf(datesOff);
        languages = Set.copyOf(languages);
        later = List.copyOf(later);
    }

    /// This interview and the later ones.
    public List<Interview> interviews() {
        return Stream.concat(Stream.of(new Interview(company, date)), later.stream())
                .toList();
    }

    /// The target once this interview is over.
    Optional<InterviewTarget> following() {
        Set<LocalDate> off = new HashSet<>(datesOff);
        off.add(date);
        return later.stream()
                .findFirst()
                .map(next -> new InterviewTarget(
                        next.company(),
                        level,
                        next.date(),
                        time,
                        daysOff,
                        off,
                        languages,
                        later.subList(1, later.size())));
    }

    Company.Favorites typical() {
        return company.map(Company::typical).orElse(Company.Favorites.NONE);
    }

    public InterviewLoop loop() {
        return interviews().getFirst().loop();
    }

    public boolean isOff(LocalDate day) {
        return daysOff.contains(day.getDayOfWeek()) || datesOff.contains(day);
    }

    /// The mean of the study days in a week.
    int minutesADay() {
        return (int) time.week(daysOff).average().orElse(time.usual());
    }

    /// Whether a session fits a day. One that's longer than any day goes on the longest.
    boolean hasRoom(LocalDate day, int minutes) {
        return Math.min(minutes, longestDay()) <= time.on(day);
    }

    /// The minutes of the longest study day in a week.
    int longestDay() {
        return time.week(daysOff).max().orElse(time.usual());
    }
}
