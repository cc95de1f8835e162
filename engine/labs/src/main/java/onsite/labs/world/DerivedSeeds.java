package onsite.labs.world;

/// Seeds derived only from the server and the time, so that dropping one event from a story doesn't change the others'
/// random numbers.
final class DerivedSeeds {
    private DerivedSeeds() {}

    /// Returns the 63-bit seed for a call's random numbers.
    ///
    /// @param earlier how many calls the server has had in this millisecond
    static long ofCall(String server, int time, int earlier, long seed) {
        return mixed(mixed(mixed(mixed(seed) + time) + server.hashCode()) + earlier) >>> 1;
    }

    /// Returns a 20-bit rank that orders messages that arrive at the same time.
    static long ofMessage(int link, int time, long seed) {
        return mixed(mixed(seed + 31L * time) + link) >>> 44;
    }

    /// One step of SplitMix64 (Steele, Lea and Flood, 2014).
    static long mixed(long bits) {
        long mixed = bits + 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
