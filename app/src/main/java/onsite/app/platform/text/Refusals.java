package onsite.app.platform.text;

/// Creates the [RefusalException]s of the common reasons. `title` heads the error page, and `detail` tells the user
/// what to do.
public final class Refusals {
    private Refusals() {}

    public static RefusalException malformed(String title, String detail) {
        return new RefusalException(RefusalReason.MALFORMED, title, detail);
    }

    public static RefusalException forbidden(String title, String detail) {
        return new RefusalException(RefusalReason.FORBIDDEN, title, detail);
    }

    public static RefusalException notFound(String title, String detail) {
        return new RefusalException(RefusalReason.NOT_FOUND, title, detail);
    }

    public static RefusalException conflict(String title, String detail) {
        return new RefusalException(RefusalReason.CONFLICT, title, detail);
    }

    public static RefusalException invalid(String title, String detail) {
        return new RefusalException(RefusalReason.INVALID, title, detail);
    }

    public static RefusalException tooMany(String title, String detail) {
        return new RefusalException(RefusalReason.TOO_MANY, title, detail);
    }

    public static RefusalException unavailable(String title, String detail) {
        return new RefusalException(RefusalReason.UNAVAILABLE, title, detail);
    }
}
