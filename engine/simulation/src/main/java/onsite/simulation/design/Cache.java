package onsite.simulation.design;

/// How a cache decides whether it has a value.
public sealed interface Cache {
    /// A fixed share of hits.
    record Hits(double share) implements Cache {}

    /// Stores values by key, and evicts the one that wasn't used for the longest time (LRU).
    ///
    /// @param keys how many keys there are
    /// @param capacity how many of them fit
    /// @param skew the exponent of Zipf's law: 0 if all keys are equally popular, 1 for most
    ///   websites
    /// @param expires seconds until a value has to be loaded again
    /// @param coalesce load a missing value once, however many requests wait for it
    record Keys(int keys, int capacity, double skew, double expires, boolean coalesce) implements Cache {
        public Keys coalesced() {
            return new Keys(keys, capacity, skew, expires, true);
        }
    }
}
