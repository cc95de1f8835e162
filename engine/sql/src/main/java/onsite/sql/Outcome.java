package onsite.sql;

import java.io.IOException;
import java.util.Optional;
import onsite.exercise.text.HumanFormat;

/// What one statement did.
sealed interface Outcome {
    record Rows(Answer answer) implements Outcome {}

    record Changed(long rows) implements Outcome {}

    /// @param state its SQLSTATE
    /// @param constraint the name of the one that refused it; may be empty
    record Failed(String state, String message, String hint, String constraint) implements Outcome {
        /// Whether it would fail on any data, like a syntax error.
        boolean isMalformed() {
            return state.matches("(42|0A|3F|2B).*|22P02|2200[78]");
        }

        String sentence() {
            return (HumanFormat.capitalize(message) + ". " + hint).strip();
        }
    }

    default Optional<Failed> failure() {
        return this instanceof Failed failed ? Optional.of(failed) : Optional.empty();
    }

    default boolean matches(Answer expected, boolean ordered) {
        return this instanceof Rows(Answer answer) && answer.matches(expected, ordered);
    }

    /// Its rows, if it has any.
    default Answer answer() {
        return Answer.EMPTY;
    }

    /// The rows of one of the exercise's own statements.
    default Answer required() throws IOException {
        if (this instanceof Failed failed) {
            throw new IOException("the exercise's own SQL fails: " + failed.message());
        }
        return answer();
    }
}
