package onsite.coach.mock;

import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// The part that the candidate's words play in a round's result.
///
/// @param vote present once they're read
/// @param lowerLevel the level that the stories fit, if it's below the candidate's
public record WordsVote(State state, Optional<Grade> vote, Optional<Level> lowerLevel) {
    /// For a round without words, or without a reader.
    public static final WordsVote NONE = of(State.NONE);

    public enum State {
        NONE,
        /// Nobody has read the approach of a coding round, so the vote is for the code alone.
        CODE_ALONE,
        /// The round gets no vote until somebody has read them.
        AWAITED,
        READ
    }

    public static WordsVote of(State state) {
        return new WordsVote(state, Optional.empty(), Optional.empty());
    }

    public static WordsVote read(Grade vote, Level fits, Level level) {
        return new WordsVote(State.READ, Optional.of(vote), fits == level ? Optional.empty() : Optional.of(fits));
    }

    /// Such as `a mid-level role`.
    public Optional<String> role() {
        return lowerLevel.map(level -> level.compareTo(Level.MID) <= 0 ? "a mid-level role" : "a senior role");
    }

    /// Such as `Yes, for a mid-level role`.
    public String label(Grade grade) {
        if (!grade.isForHiring()) {
            return grade.label();
        }
        return grade.label() + role().map(role -> ", for " + role).orElse("");
    }
}
