package onsite.judge.tests;

/// Thrown when an author's error makes a problem package unusable. The message names the file and the fix.
public final class PackageFault extends Exception {
    private static final long serialVersionUID = 1L;

    public PackageFault(String message) {
        super(message);
    }
}
