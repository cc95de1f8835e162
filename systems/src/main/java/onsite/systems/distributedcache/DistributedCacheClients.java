package onsite.systems.distributedcache;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import onsite.systems.blocks.database.Redis;
import onsite.systems.run.Traffic;
import onsite.systems.run.WarmUp;

/// The cache's load generator. Out of 10 requests, 9 read one of 10,000 profiles, and store it on a miss (cache-aside).
/// The tenth changes a profile.
public final class DistributedCacheClients implements Traffic {
    public static final WarmUp WARM_UP = new WarmUp(2, DistributedCacheClients::new);

    private static final int PROFILES = 10_000;
    private static final int PROFILE_BYTES = 1_000;

    private final RedisClient client = RedisClient.create(Redis.RESOURCES);
    private final List<StatefulRedisConnection<String, String>> connections;
    private final AtomicInteger turn = new AtomicInteger();
    private final String profile = "x".repeat(PROFILE_BYTES);

    public DistributedCacheClients(List<Integer> ports) {
        client.setOptions(ClientOptions.builder()
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .build());
        connections = ports.stream()
                .map(port -> RedisURI.builder().withHost("127.0.0.1").withPort(port))
                .map(address -> address.withTimeout(Duration.ofSeconds(10)).build())
                .map(client::connect)
                .toList();
    }

    @Override
    public void request(boolean hot) throws IOException {
        var random = ThreadLocalRandom.current();
        String key = "profile:" + (hot ? 1 : random.nextInt(PROFILES));
        var cache = connection().sync();
        if (random.nextInt(10) == 0 || cache.get(key) == null) {
            cache.set(key, profile);
        }
    }

    /// Every node can reply to everything, so clients skip nodes that are down.
    private StatefulRedisConnection<String, String> connection() throws IOException {
        int first = turn.getAndIncrement();
        for (int i = 0; i < connections.size(); i++) {
            var next = connections.get(Math.floorMod(first + i, connections.size()));
            if (next.isOpen()) {
                return next;
            }
        }
        throw new IOException("Every node is down.");
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
