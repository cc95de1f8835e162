package onsite.app.platform.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.store.database.SqliteBackend;

/// Onsite couldn't save anything because the disk is full or the user's quota is used up.
public final class DiskFullException extends StoreException {
    /// The operating system's messages.
    private static final Set<String> WORDS =
            Set.of("No space left on device", "Disk quota exceeded", "Disc quota exceeded");

    public DiskFullException(Path where, Throwable cause) {
        super("The disk is full, so nothing was saved. Free some space for " + where + " and try again.", cause);
    }

    /// Whether a full disk caused this failure.
    public static boolean caused(Throwable failure) {
        return SqliteBackend.hasNoSpace(failure)
                || Stream.iterate(failure, each -> each != null, Throwable::getCause)
                        .anyMatch(DiskFullException::isFull);
    }

    private static boolean isFull(Throwable failure) {
        return switch (failure) {
            case DiskFullException full -> true;
            case IOException e ->
                WORDS.stream().anyMatch(words -> String.valueOf(e.getMessage()).contains(words));
            default -> false;
        };
    }
}
