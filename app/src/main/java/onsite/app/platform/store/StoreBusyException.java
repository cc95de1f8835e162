package onsite.app.platform.store;

/// Another program, such as `onsite import`, kept the database locked for too long.
public final class StoreBusyException extends StoreException {
    StoreBusyException(Throwable cause) {
        super("Nothing was saved, because another Onsite is writing to the database. Try again in a moment.", cause);
    }
}
