package onsite.labs.world;

/// One side effect of a server's handler, such as a send or a disk write. Programs print it as a tab-separated line.
///
/// @param target depends on the [Kind]
/// @param method the method to call, or a file offset; otherwise empty
/// @param value JSON
public record ServerAction(Kind kind, String target, String method, String value) {
    public enum Kind {
        /// Sends a message. The target is a server.
        SEND,
        /// Sets a timer. The target is the delay in milliseconds.
        AFTER,
        /// Replies to a request. The target is a client.
        REPLY,
        REFUSE,
        /// Appends to the target file.
        APPEND,
        /// Writes to the target file, at the offset in `method`.
        WRITE,
        /// A write to the target file failed, because its bytes didn't fit on the disk.
        FULL,
        /// Reports disk reads. The target is the total bytes read in this call.
        READ,
        SYNC,
        /// The value is the file's new name.
        RENAME,
        DELETE,
        /// Logs an event. The target is its name.
        LOG,
        /// Only in replays. The target is a field, and the value is its current content.
        KNOWS,
        /// Printed output; only in replays.
        PRINT,
        /// The call threw. The target is the line, or 0 if it's unknown; the value is the error.
        FAIL
    }

    /// Returns its category, such as `SEND vote`. Faults hit each category equally often.
    String family() {
        return switch (kind) {
            case SEND -> "SEND " + method;
            case LOG -> "LOG " + target;
            default -> kind.name();
        };
    }

    String text() {
        return String.valueOf(JsonValues.parse(value));
    }
}
