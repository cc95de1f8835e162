// A concurrent map does the adding. Don't ship it: one number doesn't need a map.
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

final class HitCounter {
    private final ConcurrentMap<String, Integer> counts = new ConcurrentHashMap<>();

    void hit() {
        counts.merge("hits", 1, Integer::sum);
    }

    int total() {
        return counts.getOrDefault("hits", 0);
    }
}
