package onsite.concurrency.inside;

/// Thrown when the constructor of the class under test fails.
final class ConstructorFailed extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConstructorFailed(Throwable cause) {
        super("The constructor throws " + cause.getClass().getSimpleName() + ".", cause);
    }
}
