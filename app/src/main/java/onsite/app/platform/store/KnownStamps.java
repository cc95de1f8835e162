package onsite.app.platform.store;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/// The [QueryCache] stamps that one thread has read. On PostgreSQL, each costs a query, and a loop over the catalog
/// would ask for the same few thousands of times.
///
/// A stamp is reused until the thread learns anything new from the database, or writes to it. So nothing that the
/// thread sees is older than something it saw before, and no cache gets an old value under a new key. Not thread-safe.
final class KnownStamps {
    private final Map<Object, Long> seen = new HashMap<>();
    private Set<Object> current = new HashSet<>();

    long get(Object key, LongSupplier query) {
        Long before = seen.get(key);
        if (before != null && current.contains(key)) {
            return before;
        }
        Set<Object> others = current;
        long stamp = query.getAsLong();
        current = before != null && before == stamp ? others : new HashSet<>();
        current.add(key);
        seen.put(key, stamp);
        return stamp;
    }

    void expire() {
        current = new HashSet<>();
    }
}
