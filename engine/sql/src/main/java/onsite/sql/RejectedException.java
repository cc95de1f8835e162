package onsite.sql;

import java.io.IOException;
import onsite.exercise.Judgement.CompilerMessage;

/// Ends the judging of SQL that is malformed. For an exercise's own SQL, it's a failure like any other.
final class RejectedException extends IOException {
    private static final long serialVersionUID = 1;

    final transient CompilerMessage error;

    RejectedException(CompilerMessage error) {
        super(error.message());
        this.error = error;
    }

    RejectedException(String sentence) {
        this(CompilerMessage.general(sentence));
    }
}
