package onsite.app.exercises.incident;

import java.util.Optional;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.exercise.ExerciseId;
import onsite.incident.shift.ShiftEvent;

/// The view model of `failed.jte`, shown when the shop didn't start.
///
/// @param start the URL that starts it again
/// @param round the URL of the mock round that still waits for it
public record ShopFailedView(String name, String start, boolean busy, String reason, Optional<String> round) {

    static ShopFailedView of(String name, ExerciseId exercise, Attempt attempt, Optional<DrillRound> round) {
        ShiftEvent.End end =
                ShiftEvent.last(attempt.events(), ShiftEvent.End.class).orElseThrow();
        return new ShopFailedView(
                name,
                DrillRound.entrance(exercise, round),
                end.why().equals(Optional.of(ShiftEvent.Ending.BUSY)),
                end.text().orElse("It was stopped while it was starting."),
                round.map(DrillRound::address));
    }
}
