package onsite.app.interview.loops;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.coach.mock.HiringDecision;
import onsite.exercise.interview.Grade;

/// A loop's hiring decision. It holds until one of its rounds is repeated, or gets a new result.
public record KeptDecision(List<Round> rounds, HiringDecision decision) {
    public static final JournalEntryKind<KeptDecision> KIND =
            JournalEntryKind.of("loop-decision", KeptDecision.class, Trait.COMPUTED);

    /// Identifies a round's result.
    ///
    /// @param read whether a reader gave the vote
    public record Round(String id, Optional<Grade> vote, boolean read) {}

    public KeptDecision {
        rounds = List.copyOf(rounds);
    }
}
