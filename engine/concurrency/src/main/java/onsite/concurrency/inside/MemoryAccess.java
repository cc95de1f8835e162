package onsite.concurrency.inside;

/// A shared memory access that a thread is about to make.
///
/// @param name for display, such as `count` or `items.add`
/// @param where the source location, such as `BoundedQueue.java:12`
record MemoryAccess(MemoryLocation location, String name, Kind kind, boolean writes, String where) {
    enum Kind {
        /// A non-volatile field, so other threads may read a stale value.
        PLAIN,
        /// Something that threads may use concurrently, such as a volatile field or an array element.
        SHARED,
        /// An object's monitor, as taken by `synchronized`.
        LOCK,
        /// An object that isn't thread-safe, such as an `ArrayDeque`.
        UNSAFE
    }

    /// Whether the two accesses are a data race if they happen concurrently.
    boolean conflictsWith(MemoryAccess other) {
        return kind == Kind.UNSAFE
                && other.kind == Kind.UNSAFE
                && (writes || other.writes)
                && location.equals(other.location);
    }
}
