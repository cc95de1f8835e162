package onsite.app.incident;

import onsite.app.practice.Exercises;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.Entry;

/// The view model of `failed.jte`, shown when the shop didn't start.
///
/// @param talk whether to offer the conversation variant instead
public record FailedView(String name, String start, boolean busy, String reason, boolean talk) {

    static FailedView of(String name, ExerciseId exercise, Entry end) {
        return new FailedView(
                name,
                Exercises.address(exercise),
                end.get("why").equals(Entry.Ending.BUSY.id()),
                end.text().isEmpty() ? "It was stopped while it was starting." : end.text(),
                exercise.is(Exercises.DRILL));
    }
}
