import java.util.LinkedHashMap;
import java.util.Map;

// Wrong: doesn't count a successful `get` as using the entry.
class LRUCache {
    private final Map<Integer, Integer> values;

    LRUCache(int capacity) {
        values =
                new LinkedHashMap<>() {
                    @Override
                    protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
                        return size() > capacity;
                    }
                };
    }

    int get(int key) {
        return values.getOrDefault(key, -1);
    }

    void put(int key, int value) {
        values.remove(key);
        values.put(key, value);
    }
}
