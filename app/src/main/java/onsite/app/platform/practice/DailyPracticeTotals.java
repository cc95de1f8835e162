package onsite.app.platform.practice;

import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.PracticeEntry;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;

/// One day's practice totals.
///
/// @param reviews of cards
/// @param recalled how many of those were recalled
/// @param submissions that were judged
/// @param others finished lessons, and exercises without a submission
/// @param millis spent on cards
/// @param minutes spent on exercises, where known
public record DailyPracticeTotals(int reviews, int recalled, int submissions, int others, long millis, int minutes) {
    public static final DailyPracticeTotals NOTHING = new DailyPracticeTotals(0, 0, 0, 0, 0, 0);

    static final DailyPracticeTotals LESSON = new DailyPracticeTotals(0, 0, 0, 1, 0, Lesson.MINUTES);

    static DailyPracticeTotals of(PracticeEntry done) {
        if (done.wasImported()) {
            return NOTHING;
        }
        int finished = done.rating().isPresent() ? 1 : 0;
        int minutes = (int) done.spent().toMinutes();
        if (done.exercise().is(ExerciseId.CARD)) {
            int recalled = done.rating().filter(Rating::recalled).isPresent() ? 1 : 0;
            return new DailyPracticeTotals(
                    finished, recalled, 0, 0, done.spent().toMillis(), 0);
        }
        return done.isSubmission()
                ? new DailyPracticeTotals(0, 0, 1, 0, 0, minutes)
                : new DailyPracticeTotals(0, 0, 0, finished, 0, finished * minutes);
    }

    public DailyPracticeTotals and(DailyPracticeTotals more) {
        return new DailyPracticeTotals(
                reviews + more.reviews,
                recalled + more.recalled,
                submissions + more.submissions,
                others + more.others,
                millis + more.millis,
                minutes + more.minutes);
    }

    DailyPracticeTotals times(int factor) {
        return new DailyPracticeTotals(
                reviews * factor,
                recalled * factor,
                submissions * factor,
                others * factor,
                millis * factor,
                minutes * factor);
    }

    /// Cards and exercises together, rounded up.
    public int minutesInAll() {
        return minutes + (int) Math.ceilDiv(millis, 60_000);
    }

    public boolean isActive() {
        return reviews + submissions + others > 0;
    }
}
