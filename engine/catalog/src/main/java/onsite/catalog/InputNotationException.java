package onsite.catalog;

/// Thrown when text isn't valid input [InputNotation].
public final class InputNotationException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final int line;

    public InputNotationException(int line, String sentence) {
        super(sentence);
        this.line = line;
    }

    /// The message, without the line number.
    public String sentence() {
        return String.valueOf(getMessage());
    }

    /// The 1-based line in the parsed text.
    public int line() {
        return line;
    }
}
