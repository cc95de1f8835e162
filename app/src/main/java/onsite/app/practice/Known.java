package onsite.app.practice;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import onsite.app.store.Done;
import onsite.coach.memory.Memory;
import onsite.coach.memory.Rating;
import onsite.coach.memory.StudyDay;
import onsite.exercise.ExerciseId;

/// An exercise that the candidate finished, as they remember it. The exercise itself may be gone.
///
/// @param last how it went the last time
/// @param times that they finished it
/// @param firstDay the [StudyDay] on which they first did
/// @param day the one on which they last did
public record Known(Memory memory, Done last, int times, LocalDate firstDay, LocalDate day) {

    public ExerciseId exercise() {
        return last.exercise();
    }

    public Rating rating() {
        return last.rating().orElseThrow();
    }

    public Instant at() {
        return memory.lastReview();
    }

    /// Intervals of days end when a [StudyDay] starts; steps of minutes end to the minute.
    ///
    /// @param zone where the candidate is now
    public Instant dueAt(ZoneId zone) {
        long days = memory.interval().toDays();
        return days == 0 ? memory.due() : StudyDay.start(day.plusDays(days), zone);
    }
}
