package onsite.migrations.rounds;

import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// The part that the candidate's words play in a round's result.
///
/// @param vote present once they're read
/// @param lowerLevel the level that the stories fit, if it's below the candidate's
record WordsVote(State state, Optional<Grade> vote, Optional<Level> lowerLevel) {
    /// For a round without words, or without a reader.
    static final WordsVote NONE = of(State.NONE);

    enum State {
        NONE,
        /// Nobody has read the approach of a coding round, so the vote is for the code alone.
        CODE_ALONE,
        /// The round gets no vote until somebody has read them.
        AWAITED,
        READ
    }

    static WordsVote of(State state) {
        return new WordsVote(state, Optional.empty(), Optional.empty());
    }
}
