package onsite.labs.world;

/// One recorded operation of a server in a [storage lab][LabSettings#isStorageLab].
///
/// @param cause the address of a client, [HandlerCall#START], or empty for a timer
/// @param stored the total bytes in all `files` afterward
public record DiskEvent(int at, Kind kind, String cause, int bytes, int stored, int files) {
    public enum Kind {
        /// A call begins.
        CALL,
        /// All of a call's reads, recorded before its other operations.
        READ,
        APPEND,
        /// A write at an offset.
        WRITE,
        SYNC,
        /// A file is deleted or replaced; `bytes` is its size.
        DISCARD,
        /// A reply; `cause` is the client that gets it.
        REPLY,
        CRASH
    }
}
