package onsite.kattis;

/// Thrown when part of a package can't be used. The message has no final period.
final class UnusablePackageException extends Exception {
    private static final long serialVersionUID = 1L;

    UnusablePackageException(String sentence) {
        super(sentence);
    }

    String sentence() {
        return String.valueOf(getMessage());
    }
}
