package onsite.coach.plan;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import onsite.coach.loop.InterviewLoop;
import onsite.exercise.Language;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;

/// The interview that a candidate prepares for, and how much time they have. [InterviewTargetValidator] validates the
/// values.
///
/// @param company empty for a typical loop
/// @param date of the interview; nothing is planned on that day
/// @param minutesADay on every study day
/// @param daysOff weekly days off
/// @param datesOff individual days off
/// @param languages that the candidate interviews in
public record InterviewTarget(
        Optional<Company> company,
        Level level,
        LocalDate date,
        int minutesADay,
        Set<DayOfWeek> daysOff,
        Set<LocalDate> datesOff,
        Set<Language> languages) {

    public InterviewTarget {
        daysOff = Set.copyOf(daysOff);
        datesOff = Set.copyOf(datesOff);
        languages = Set.copyOf(languages);
    }

    public InterviewLoop loop() {
        return company.map(InterviewLoop::of).orElse(InterviewLoop.TYPICAL);
    }

    public boolean isOff(LocalDate day) {
        return daysOff.contains(day.getDayOfWeek()) || datesOff.contains(day);
    }

    /// Such as `1 hour 30 minutes`.
    public static String time(int minutes) {
        if (minutes % 60 == 0) {
            return HumanFormat.count(minutes / 60, "hour");
        }
        return minutes < 60
                ? minutes + " minutes"
                : HumanFormat.count(minutes / 60, "hour") + " " + minutes % 60 + " minutes";
    }
}
