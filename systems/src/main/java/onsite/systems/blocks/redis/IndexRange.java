package onsite.systems.blocks.redis;

/// A range of positions in a list or a sorted set.
///
/// @param to exclusive
record IndexRange(int from, int to) {
    /// @param last is included; -1 is the last position
    static IndexRange of(long first, long last, int size) {
        int from = Math.clamp(first < 0 ? first + size : first, 0, size);
        long end = last < 0 ? last + size : last;
        return new IndexRange(from, Math.clamp(end, from - 1, size - 1) + 1);
    }
}
