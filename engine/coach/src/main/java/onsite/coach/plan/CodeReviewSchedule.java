package onsite.coach.plan;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Schedules code reviews: one a week, or more in spare time.
final class CodeReviewSchedule {
    private static final int DAYS = 7;
    private static final int DAYS_WITH_SPARE_TIME = 2;

    private final Optional<ExerciseInfo> review;
    private LocalDate last;

    /// @param review empty if the plan needs none
    CodeReviewSchedule(Optional<ExerciseInfo> review, Map<ExerciseId, StudyHistory.Past> past) {
        this.review = review;
        last = review.map(it -> past.get(it.id())).map(StudyHistory.Past::on).orElse(LocalDate.MIN);
    }

    /// Returns the review and marks it done, if it's due and fits into the minutes.
    Optional<ExerciseInfo> take(LocalDate date, int minutes) {
        return take(date, minutes, DAYS);
    }

    /// Like [#take], for minutes that would otherwise go unused.
    Optional<ExerciseInfo> takeEarly(LocalDate date, int minutes) {
        return take(date, minutes, DAYS_WITH_SPARE_TIME);
    }

    private Optional<ExerciseInfo> take(LocalDate date, int minutes, int daysBetween) {
        if (date.isBefore(last.plusDays(daysBetween))) {
            return Optional.empty();
        }
        Optional<ExerciseInfo> next = review.filter(it -> it.minutes() <= minutes);
        next.ifPresent(_ -> last = date);
        return next;
    }
}
