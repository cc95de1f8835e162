package onsite.runner.postgres;

import java.io.IOException;
import onsite.exercise.Verdict;

/// Thrown when a statement has exceeded a limit, which ends its process. The message is a sentence for the candidate.
public final class PostgresLimitException extends IOException {
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    public PostgresLimitException(Verdict verdict, String sentence) {
        super(sentence);
        this.verdict = verdict;
    }

    public static PostgresLimitException memory() {
        return new PostgresLimitException(Verdict.MEMORY_LIMIT_EXCEEDED, "Your SQL needed too much memory.");
    }

    public static PostgresLimitException disk() {
        String causes = "Look for a recursion that never ends, or a join without a condition.";
        return new PostgresLimitException(
                Verdict.OUTPUT_LIMIT_EXCEEDED, "Your SQL filled the database's disk. " + causes);
    }

    public Verdict verdict() {
        return verdict;
    }
}
