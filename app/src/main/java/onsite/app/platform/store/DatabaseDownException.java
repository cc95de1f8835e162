package onsite.app.platform.store;

import org.jspecify.annotations.Nullable;

/// A group's database is unreachable. An in-flight write may or may not have been committed.
public final class DatabaseDownException extends StoreException {
    public DatabaseDownException(@Nullable Throwable cause) {
        super("Onsite can't reach its database right now. Try again in a moment.", cause);
    }
}
