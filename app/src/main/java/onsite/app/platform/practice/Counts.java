package onsite.app.platform.practice;

import java.util.HashMap;
import java.util.Map;

/// A count for each key, which can go up and down.
final class Counts<K> {
    private final Map<K, Integer> counts = new HashMap<>();

    void add(K key, int amount) {
        if (counts.merge(key, amount, Integer::sum) == 0) {
            counts.remove(key);
        }
    }

    int of(K key) {
        return counts.getOrDefault(key, 0);
    }

    /// A copy, without the zeros.
    Map<K, Integer> toMap() {
        return Map.copyOf(counts);
    }
}
