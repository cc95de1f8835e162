package onsite.app.incident;

import onsite.app.practice.ExerciseRegistry;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.ShiftEvent;

/// The view model of `failed.jte`, shown when the shop didn't start.
///
/// @param talk whether to offer the conversation variant instead
public record ShopFailedView(String name, String start, boolean busy, String reason, boolean talk) {

    static ShopFailedView of(String name, ExerciseId exercise, ShiftEvent end) {
        return new ShopFailedView(
                name,
                ExerciseRegistry.address(exercise),
                end.get("why").equals(ShiftEvent.Ending.BUSY.id()),
                end.text().isEmpty() ? "It was stopped while it was starting." : end.text(),
                exercise.is(ExerciseRegistry.DRILL));
    }
}
