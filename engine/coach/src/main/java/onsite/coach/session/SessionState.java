package onsite.coach.session;

import java.util.Optional;
import onsite.exercise.interview.Grade;

/// The state of a timed session: a pure function of its events.
public interface SessionState {
    /// The id of the mock round that the session belongs to, or an empty string.
    String mockRound();

    boolean isOver();

    /// Whether it's over, and has everything that its score depends on.
    default boolean isMeasured() {
        return isOver();
    }

    /// Scores the session, which must be over.
    SessionResult result();

    /// The vote that the candidate expects. Empty until they've guessed, and for types that don't ask.
    default Optional<Grade> guess() {
        return Optional.empty();
    }
}
