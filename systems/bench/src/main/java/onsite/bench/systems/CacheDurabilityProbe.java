package onsite.bench.systems;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.List;
import java.util.UUID;
import onsite.systems.blocks.database.Redis;

/// Keys in the distributed cache, written to each node in turn.
final class CacheDurabilityProbe implements DurabilityProbe {
    private final RedisClient client = RedisClient.create(Redis.RESOURCES);
    private final List<RedisCommands<String, String>> nodes;
    private final String run = UUID.randomUUID().toString();
    private int written;

    CacheDurabilityProbe(List<Integer> ports) {
        client.setOptions(ClientOptions.builder()
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .build());
        nodes = ports.stream()
                .map(port -> client.connect(RedisURI.create("127.0.0.1", port)).sync())
                .toList();
    }

    @Override
    public String write() {
        String key = run + ":" + written++;
        nodes.get(written % nodes.size()).set(key, key);
        return key;
    }

    @Override
    public boolean has(String key) {
        return key.equals(nodes.getFirst().get(key));
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
