package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.debrief.Measured;
import onsite.exercise.Difficulty;

/// What was measured in a finished round, stored once its verdicts are in. The components are part of the data format.
///
/// @param ended tells this end from one that was undone
/// @param judged the ids of the runs and submissions whose verdicts were in, sorted
/// @param counts false if there's so little work that the round gets no grade, and can be repeated
/// @param hardest of its main exercises; empty unless they are all coding problems
public record KeptMeasurement(
        Instant ended, List<String> judged, boolean counts, Optional<Difficulty> hardest, Measured measured) {

    /// Keyed by the id of its round.
    public static final JournalEntryKind<KeptMeasurement> KIND =
            JournalEntryKind.of("measurement", KeptMeasurement.class, JournalEntryKind.Trait.COMPUTED);

    public KeptMeasurement {
        judged = List.copyOf(judged);
    }
}
