// Counts after it unlocks. A remove can count before the put does, so size returns -1.
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

final class StripedMap<K, V> {
    private final List<Map<K, V>> maps = new ArrayList<>();
    private final AtomicInteger size = new AtomicInteger();

    StripedMap(int stripes) {
        for (int i = 0; i < stripes; i++) {
            maps.add(Collections.synchronizedMap(new HashMap<>()));
        }
    }

    private Map<K, V> stripe(K key) {
        return maps.get(Math.floorMod(key.hashCode(), maps.size()));
    }

    V get(K key) {
        return stripe(key).get(key);
    }

    void put(K key, V value) {
        if (stripe(key).put(key, value) == null) {
            size.incrementAndGet();
        }
    }

    V getOrCreate(K key, Function<K, V> create) {
        return stripe(key)
                .computeIfAbsent(
                        key,
                        k -> {
                            V v = create.apply(k);
                            size.incrementAndGet();
                            return v;
                        });
    }

    void remove(K key) {
        if (stripe(key).remove(key) != null) {
            size.decrementAndGet();
        }
    }

    int size() {
        return size.get();
    }
}
