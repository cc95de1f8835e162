package onsite.judge.tests;

/// Thrown when an author's error makes a problem package unusable. The message names the file and the fix.
public final class BrokenPackageException extends Exception {
    private static final long serialVersionUID = 1L;

    public BrokenPackageException(String message) {
        super(message);
    }
}
