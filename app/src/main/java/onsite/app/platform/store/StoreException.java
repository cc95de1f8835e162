package onsite.app.platform.store;

import org.jspecify.annotations.Nullable;

/// The store is unusable, or rejected its input. The message is one sentence for the user.
public sealed class StoreException extends RuntimeException
        permits DatabaseDownException, DiskFullException, StoreBusyException, StoreUnusableException {
    public StoreException(String sentence) {
        this(sentence, null);
    }

    public StoreException(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }
}
