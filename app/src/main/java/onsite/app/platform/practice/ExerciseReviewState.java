package onsite.app.platform.practice;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import onsite.app.platform.registry.PracticeEntry;
import onsite.coach.evidence.HelpUsed;
import onsite.coach.evidence.RatingRule;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewState;
import onsite.coach.memory.StudyDay;
import onsite.exercise.ExerciseId;

/// The spaced-repetition state of an exercise that the candidate has finished. The exercise itself may no longer exist.
///
/// @param last the latest result
/// @param times how often they finished it
/// @param firstDay the [StudyDay] on which they first did
/// @param day the one on which they last did
public record ExerciseReviewState(
        ReviewState memory, PracticeEntry last, int times, LocalDate firstDay, LocalDate day) {

    public ExerciseId exercise() {
        return last.exercise();
    }

    public Rating rating() {
        return last.rating().orElseThrow();
    }

    /// Whether Onsite judged the last attempt, and so knows what help it took.
    public boolean wasJudgedHere() {
        return last.isSubmission() && !last.wasImported();
    }

    /// The help that the last attempt took, as far as Onsite knows.
    public HelpUsed help() {
        return wasJudgedHere() ? RatingRule.help(last.reason()) : HelpUsed.NONE;
    }

    public Instant at() {
        return memory.lastReview();
    }

    /// The due time. Intervals of days end when a [StudyDay] starts; learning steps end to the minute.
    ///
    /// @param zone the candidate's current time zone
    public Instant dueAt(ZoneId zone) {
        long days = memory.interval().toDays();
        return days == 0 ? memory.due() : StudyDay.start(day.plusDays(days), zone);
    }
}
