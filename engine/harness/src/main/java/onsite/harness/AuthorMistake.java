package onsite.harness;

/// Thrown for an error in `Tests.java`, such as generating an invalid input. The message is shown to the author.
final class AuthorMistake extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AuthorMistake(String message) {
        super(message);
    }
}
