package onsite.tests;

/// Thrown by [Values#require]. The message says which constraint is violated, or why an answer is wrong.
public final class InvalidInput extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidInput(String message) {
        super(message, null, false, false); // thousands are thrown while tests are made
    }
}
