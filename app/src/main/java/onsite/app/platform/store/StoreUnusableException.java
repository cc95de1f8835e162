package onsite.app.platform.store;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The database is damaged, gone, or from a newer version. Trying again won't help.
public final class StoreUnusableException extends StoreException {
    private StoreUnusableException(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }

    public static StoreUnusableException damaged(Path database, @Nullable Throwable cause) {
        return new StoreUnusableException(
                database
                        + " can't be used: it's damaged. Run ./onsite recover to rescue everything"
                        + " that can still be read.",
                cause);
    }

    /// @param sign the evidence, such as `its tables have version 300`
    public static StoreUnusableException newer(Path database, String sign) {
        return new StoreUnusableException(
                "%s comes from a newer version of Onsite (%s), so this version leaves it alone. Update Onsite to use it."
                        .formatted(database, sign),
                null);
    }

    public static StoreUnusableException deleted(Path database) {
        return new StoreUnusableException(
                database
                        + " was deleted or moved while Onsite was running, so nothing can be saved."
                        + " If that was a mistake, download your data from /export.json before you"
                        + " restart Onsite.",
                null);
    }

    public static StoreUnusableException replaced(Path database) {
        return new StoreUnusableException(
                database
                        + " was replaced while Onsite was running, so nothing can be saved. Restart"
                        + " Onsite to use the new file.",
                null);
    }
}
