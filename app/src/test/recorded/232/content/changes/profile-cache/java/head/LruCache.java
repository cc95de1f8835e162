import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A read-through cache that evicts the least recently read entry. */
final class LruCache<K, V> {
    private final int capacity;
    private final Function<K, Optional<V>> loader;
    private final Map<K, V> entries = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    LruCache(int capacity, Function<K, Optional<V>> loader) {
        this.capacity = capacity;
        this.loader = loader;
    }

    Optional<V> get(K key) {
        V cached = entries.get(key);
        if (cached != null) {
            return Optional.of(cached);
        }
        Optional<V> loaded = loader.apply(key);
        loaded.ifPresent(value -> entries.put(key, value));
        if (entries.size() > capacity) {
            entries.remove(entries.keySet().iterator().next());
        }
        return loaded;
    }

    void invalidate(K key) {
        entries.remove(key);
    }
}
