package onsite.harness;

/// Thrown when a value doesn't fit its declared type, such as a tree with a cycle. The message is shown to the
/// candidate.
final class TypeMismatchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TypeMismatchException(String message) {
        super(message);
    }
}
