package onsite.coach.plan;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;

/// Validates a plan's target. Each error is a sentence that includes the fix.
public final class InterviewTargetValidator {
    static final int MINUTES_LEAST = 20;
    static final int MINUTES_MOST = 24 * 60;
    static final int DAYS_MOST = 2 * 366;

    private InterviewTargetValidator() {}

    /// @return empty when nothing is wrong
    public static Optional<String> complaint(InterviewTarget target, LocalDate today) {
        return ofTime(target.time())
                .or(() -> ofDate(target, today))
                .or(() -> ofDistance(target.interviews().getLast().date(), today));
    }

    public static Optional<String> ofTime(StudyTime time) {
        return time.week(Set.of())
                .boxed()
                .flatMap(minutes -> ofTime(minutes).stream())
                .findFirst();
    }

    /// @param minutes per day
    public static Optional<String> ofTime(int minutes) {
        if (minutes <= 0) {
            return Optional.of(hours(minutes)
                    + " hours a day isn't enough for a plan. Enter how much time you have, such as 1.5.");
        }
        if (minutes > MINUTES_MOST) {
            return Optional.of("A day has 24 hours, not " + hours(minutes) + ". Enter how many you have.");
        }
        if (minutes < MINUTES_LEAST) {
            return Optional.of(minutes
                    + " minutes a day isn't enough for a problem. Plan at least "
                    + MINUTES_LEAST
                    + ", and take days off instead.");
        }
        return Optional.empty();
    }

    private static Optional<String> ofDate(InterviewTarget target, LocalDate today) {
        LocalDate date = target.date();
        if (date.isBefore(today)) {
            return Optional.of(
                    "Your interview was on " + date + ", and today is " + today + ". Enter the date of your next one.");
        }
        if (date.equals(today)) {
            return Optional.of("Your interview is today, so there's nothing left to plan. Relax, and use the"
                    + " checklists on the Interview day page.");
        }
        if (today.datesUntil(date).limit(DAYS_MOST).allMatch(target::isOff)) {
            return Optional.of(
                    "Every day until " + date + " is a day off. Keep at least one to study, or choose a later date.");
        }
        return Optional.empty();
    }

    private static Optional<String> ofDistance(LocalDate date, LocalDate today) {
        return ChronoUnit.DAYS.between(today, date) > DAYS_MOST
                ? Optional.of("The interview on %s is more than two years away. Choose a date before %s."
                        .formatted(date, today.plusDays(DAYS_MOST + 1)))
                : Optional.empty();
    }

    /// Such as `3` or `1.5`.
    public static String hours(int minutes) {
        return minutes % 60 == 0 ? String.valueOf(minutes / 60) : String.valueOf(Math.round(minutes / 0.6) / 100.0);
    }
}
