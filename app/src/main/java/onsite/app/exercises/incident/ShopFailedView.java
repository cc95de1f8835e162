package onsite.app.exercises.incident;

import java.util.Optional;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.ShiftEvent;

/// The view model of `failed.jte`, shown when the shop didn't start.
///
/// @param talk whether to offer the conversation variant instead
public record ShopFailedView(String name, String start, boolean busy, String reason, boolean talk) {

    static ShopFailedView of(String name, ExerciseId exercise, Attempt attempt) {
        ShiftEvent.End end =
                ShiftEvent.last(attempt.events(), ShiftEvent.End.class).orElseThrow();
        return new ShopFailedView(
                name,
                ExerciseRegistry.address(exercise),
                end.why().equals(Optional.of(ShiftEvent.Ending.BUSY)),
                end.text().orElse("It was stopped while it was starting."),
                exercise.is(ExerciseRegistry.DRILL));
    }
}
