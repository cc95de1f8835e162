package onsite.workshop.wire;

/// An answer that isn't a value of its type, such as a tree with a loop. The message is for the
/// candidate.
public final class WrongShapeException extends Exception {
    WrongShapeException(String message) {
        super(message, null, false, false);
    }

    /// Only a submission that writes to the harness's channel can cause this.
    static WrongShapeException malformed() {
        return new WrongShapeException("the answer can't be read");
    }
}
