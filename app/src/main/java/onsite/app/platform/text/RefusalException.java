package onsite.app.platform.text;

/// Aborts an action that Onsite can't or won't carry out. [Refusals] creates the common ones.
public final class RefusalException extends RuntimeException {
    private final RefusalReason reason;
    private final String title;
    private final String detail;

    /// @param title the same for every occurrence, such as `Unknown problem`
    /// @param detail one sentence with the offending value and the fix
    public RefusalException(RefusalReason reason, String title, String detail) {
        super(detail);
        this.reason = reason;
        this.title = title;
        this.detail = detail;
    }

    public RefusalReason reason() {
        return reason;
    }

    public String title() {
        return title;
    }

    public String detail() {
        return detail;
    }
}
