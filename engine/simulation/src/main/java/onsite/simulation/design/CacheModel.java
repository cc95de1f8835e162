package onsite.simulation.design;

/// How a simulated cache decides between hit and miss.
public sealed interface CacheModel {
    /// A fixed hit rate.
    record Hits(double share) implements CacheModel {}

    /// An LRU cache with explicit keys.
    ///
    /// @param keys how many keys there are
    /// @param capacity how many of them fit
    /// @param skew the Zipf exponent: 0 if all keys are equally popular, 1 for most websites
    /// @param expires the TTL in seconds
    /// @param coalesce load a missing value once, however many requests wait for it
    record Keys(int keys, int capacity, double skew, double expires, boolean coalesce) implements CacheModel {
        public Keys coalesced() {
            return new Keys(keys, capacity, skew, expires, true);
        }
    }
}
