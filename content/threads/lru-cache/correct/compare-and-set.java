// Replaces the map with compareAndSet. Don't ship it: every use copies the whole map.
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

final class LruCache<K, V> {
    private final AtomicReference<Map<K, V>> entries = new AtomicReference<>(Map.of());
    private final int capacity;

    LruCache(int capacity) {
        this.capacity = capacity;
    }

    V get(K key) {
        while (true) {
            Map<K, V> old = entries.get();
            V value = old.get(key);
            if (value == null || entries.compareAndSet(old, with(old, key, value))) {
                return value;
            }
        }
    }

    void put(K key, V value) {
        entries.updateAndGet(old -> with(old, key, value));
    }

    private Map<K, V> with(Map<K, V> old, K key, V value) {
        var copy = new LinkedHashMap<>(old);
        copy.remove(key);
        if (copy.size() == capacity) {
            copy.remove(copy.keySet().iterator().next());
        }
        copy.put(key, value);
        return copy;
    }
}
