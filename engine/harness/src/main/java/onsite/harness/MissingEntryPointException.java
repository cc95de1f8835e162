package onsite.harness;

/// Thrown when a submission lacks the class or method that the signature requires. The message is shown to the
/// candidate.
final class MissingEntryPointException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MissingEntryPointException(String message) {
        super(message);
    }
}
