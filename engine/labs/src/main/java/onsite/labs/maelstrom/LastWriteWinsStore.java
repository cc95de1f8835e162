package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/// A last-write-wins store of five replicas with slight clock skew. A random one answers each request. They gossip four
/// times a second, and the higher timestamp wins, so reads can go back in time and acknowledged writes can be lost.
final class LastWriteWinsStore {
    private static final int REPLICAS = 5;
    private static final long SKEW_NANOS = 2_000_000;
    private static final long GOSSIP_NANOS = 250_000_000;

    private final LongSupplier nanos;
    private final Random random;
    private final Map<String, String> agreed = new HashMap<>();

    /// Writes that haven't been gossiped yet, by key and replica.
    private final Map<String, Map<Integer, Stamped>> fresh = new HashMap<>();

    private long gossiped;
    private long bytes;

    private record Stamped(long timestamp, String value) {}

    LastWriteWinsStore(LongSupplier nanos, Random random) {
        this.nanos = nanos;
        this.random = random;
    }

    ObjectNode answer(StoreRequest request) {
        long now = nanos.getAsLong();
        if (now - gossiped >= GOSSIP_NANOS) {
            gossiped = now;
            fresh.forEach((key, writes) -> agreed.put(
                    key,
                    Collections.max(writes.values(), Comparator.comparingLong(Stamped::timestamp))
                            .value()));
            fresh.clear();
        }
        String key = request.key();
        int replica = random.nextInt(REPLICAS);
        Stamped own = fresh.getOrDefault(key, Map.of()).get(replica);
        Optional<String> value = Optional.ofNullable(own == null ? agreed.get(key) : own.value());
        StoreRequest.Effect effect = request.on(value);
        effect.written().ifPresent(written -> {
            bytes += request.growth(value, written);
            fresh.computeIfAbsent(key, _ -> new HashMap<>())
                    .put(replica, new Stamped(now + replica * SKEW_NANOS, written));
        });
        return effect.response();
    }

    long bytes() {
        return bytes;
    }
}
