package onsite.runner.wire;

/// Thrown when an answer doesn't fit its type, such as a tree with a cycle. The message is for the candidate.
public final class WrongShapeException extends Exception {
    WrongShapeException(String message) {
        super(message, null, false, false);
    }

    /// For an answer that can't be parsed, which only happens if a submission writes to the harness's stream.
    static WrongShapeException malformed() {
        return new WrongShapeException("the answer can't be read");
    }
}
