package onsite.incident.drill;

import java.util.List;
import java.util.Optional;

/// An observable symptom of an incident, and the debrief's description of it.
///
/// @param decides whether it points to the root cause; if so, it has a clue
/// @param when evidence that matches any of these shows it
/// @param asks the question that it answers
/// @param misleads the wrong conclusion that it invites
/// @param but why that's wrong
/// @param line in the drill's file
public record IncidentSignal(
        String id,
        boolean decides,
        List<EvidencePattern> when,
        String asks,
        String says,
        Optional<String> misleads,
        Optional<String> but,
        int line) {
    public IncidentSignal {
        when = List.copyOf(when);
    }

    public boolean isShownBy(Evidence evidence) {
        return when.stream().anyMatch(clue -> clue.foundIn(evidence).isPresent());
    }
}
