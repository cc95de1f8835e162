package onsite.judge.tests;

/// Thrown when an author's error makes a problem package unusable. The message names the file and the fix.
public sealed class BrokenPackageException extends Exception {
    private static final long serialVersionUID = 1L;

    public BrokenPackageException(String message) {
        super(message);
    }

    /// One of the package's solutions crashed on an input. Unlike a timeout, that doesn't depend on the computer.
    public static final class Crash extends BrokenPackageException {
        private static final long serialVersionUID = 1L;

        public Crash(String message) {
            super(message);
        }
    }
}
