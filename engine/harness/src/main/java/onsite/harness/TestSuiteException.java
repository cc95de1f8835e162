package onsite.harness;

/// Thrown for an error in `Tests.java`, such as generating an invalid input. The message is shown to the author.
final class TestSuiteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TestSuiteException(String message) {
        super(message);
    }
}
