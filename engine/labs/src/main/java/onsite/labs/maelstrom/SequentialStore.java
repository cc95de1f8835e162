package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// A sequentially consistent store: all changes have one order, and each node moves only forward in
/// it. A request that changes nothing may run in a past state. Any other request runs in the latest
/// state, which brings its node up to date. Without lag, the store is linearizable.
final class SequentialStore {
    private final int lagMax;
    private final Random random;
    private final Map<String, String> values = new HashMap<>();
    private final Deque<Change> recent = new ArrayDeque<>();
    private final Map<String, Long> seen = new HashMap<>();
    private long version;
    private long bytes;

    private record Change(long version, String key, Optional<String> before) {}

    /// @param lagMax how many changes a node can be behind
    SequentialStore(int lagMax, Random random) {
        this.lagMax = lagMax;
        this.random = random;
    }

    ObjectNode answer(String node, StoreRequest request) {
        String key = request.key();
        long past = random.nextLong(Math.max(seen.getOrDefault(node, 0L), version - lagMax), version + 1);
        Optional<String> value = valueAt(past, key);
        StoreRequest.Effect effect = request.on(value);
        if (effect.written().isEmpty() || effect.written().equals(value)) {
            seen.put(node, past);
            return effect.response();
        }
        Optional<String> latest = valueAt(version, key);
        effect = request.on(latest);
        effect.written().ifPresent(written -> {
            values.put(key, written);
            bytes += request.growth(latest, written);
            recent.addLast(new Change(++version, key, latest));
            if (recent.size() > lagMax) {
                recent.removeFirst();
            }
        });
        seen.put(node, version);
        return effect.response();
    }

    private Optional<String> valueAt(long past, String key) {
        return recent.stream()
                .filter(change -> change.version() > past && change.key().equals(key))
                .findFirst()
                .map(Change::before)
                .orElseGet(() -> Optional.ofNullable(values.get(key)));
    }

    long bytes() {
        return bytes;
    }
}
