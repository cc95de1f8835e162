package onsite.incident.live;

/// The shop can't start, or can't do what was asked. The message is a sentence for the candidate.
public final class ShopException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Reason {
        /// The action or the SQL isn't valid now, and nothing has changed.
        REFUSED,
        /// The computer is too slow or too busy.
        BUSY,
        /// The drill is faulty, or the shop has stopped.
        BROKEN
    }

    private final Reason reason;

    ShopException(Reason reason, String sentence) {
        super(sentence);
        this.reason = reason;
    }

    static ShopException refused(String sentence) {
        return new ShopException(Reason.REFUSED, sentence);
    }

    static ShopException broken(String sentence) {
        return new ShopException(Reason.BROKEN, sentence);
    }

    public Reason reason() {
        return reason;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
