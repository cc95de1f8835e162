package onsite.catalog.file;

/// Thrown when a file or folder is rejected. The message says why.
public final class UnreadableFileException extends Exception {
    private static final long serialVersionUID = 1L;
    private final int line;

    public UnreadableFileException(int line, String sentence) {
        super(sentence);
        this.line = line;
    }

    /// 1-based; 0 for the whole file.
    public int line() {
        return line;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
