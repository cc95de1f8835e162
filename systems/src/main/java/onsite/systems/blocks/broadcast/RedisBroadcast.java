package onsite.systems.blocks.broadcast;

import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.api.async.RedisPubSubAsyncCommands;
import java.util.UUID;
import java.util.function.Consumer;
import onsite.systems.blocks.database.Redis;

/// Redis pub/sub. Servers don't need to know each other, only Redis. It stores nothing: a disconnected server misses
/// messages.
public final class RedisBroadcast implements Broadcast {
    private final Redis redis;
    private final RedisPubSubAsyncCommands<String, String> publishing;
    private final String channel;
    private final String ourName = UUID.randomUUID() + " ";

    public RedisBroadcast(String address, String channel) {
        this.redis = new Redis(address);
        this.publishing = redis.client().connectPubSub().async();
        this.channel = channel;
    }

    @Override
    public void send(String text) {
        var _ = publishing.publish(channel, ourName + text);
    }

    @Override
    public void listen(Consumer<String> hear) {
        var subscription = redis.client().connectPubSub();
        subscription.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String from, String text) {
                if (!text.startsWith(ourName)) { // Redis sends us our own texts, too
                    hear.accept(text.substring(ourName.length()));
                }
            }
        });
        subscription.sync().subscribe(channel);
    }

    @Override
    public void close() {
        redis.close();
    }
}
