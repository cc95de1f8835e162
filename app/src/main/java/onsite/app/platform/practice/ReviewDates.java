package onsite.app.platform.practice;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.text.DurationFormat;
import onsite.coach.evidence.HelpUsed;
import onsite.coach.memory.StudyDay;

/// Says when an exercise comes back. Every page asks this, and the plan starts from the same date.
///
/// @param target its days off postpone a review
public record ReviewDates(Optional<StoredInterviewTarget> target, ZoneId zone, Instant now) {
    private static final String NOW = "now";

    /// The first study day on which it's due.
    public LocalDate day(ExerciseReviewState known) {
        LocalDate due = StudyDay.of(known.dueAt(zone), zone);
        return target.map(plan -> plan.studyDayFrom(due)).orElse(due);
    }

    /// Such as `in 8 days` or `now`.
    public String when(ExerciseReviewState known) {
        Duration left = known.memory().interval().toDays() == 0
                ? Duration.between(now, known.dueAt(zone))
                : Duration.ofDays(ChronoUnit.DAYS.between(StudyDay.of(now, zone), day(known)));
        return left.isPositive() ? "in " + DurationFormat.words(left) : NOW;
    }

    /// Such as `You'll see this problem again in 8 days.` Empty if it was solved on another site.
    public String comesBack(ExerciseReviewState known) {
        if (known.last().wasImported()) {
            return "";
        }
        String when = when(known);
        return when.equals(NOW) ? "It's due for a review." : "You'll see this problem again " + when + ".";
    }

    /// Such as `Done 2 times, due in 8 days` or `Solved with hints, due in 1 day`.
    public String standing(ExerciseReviewState known) {
        String done = known.help() == HelpUsed.NONE
                ? "Done " + (known.times() == 1 ? "once" : known.times() + " times")
                : "Solved " + known.help().words();
        return done + ", due " + when(known);
    }
}
