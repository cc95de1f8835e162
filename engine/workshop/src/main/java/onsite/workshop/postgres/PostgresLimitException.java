package onsite.workshop.postgres;

import java.io.IOException;
import java.io.Serial;
import onsite.exercise.Verdict;

/// Thrown when a statement has exceeded a limit, which ends its process. The message is a sentence for the candidate.
public final class PostgresLimitException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    public PostgresLimitException(Verdict verdict, String sentence) {
        super(sentence);
        this.verdict = verdict;
    }

    public Verdict verdict() {
        return verdict;
    }
}
