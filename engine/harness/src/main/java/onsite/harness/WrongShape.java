package onsite.harness;

/// Thrown when a value doesn't fit its declared type, such as a tree with a cycle. The message is shown to the
/// candidate.
final class WrongShape extends RuntimeException {
    private static final long serialVersionUID = 1L;

    WrongShape(String message) {
        super(message);
    }
}
