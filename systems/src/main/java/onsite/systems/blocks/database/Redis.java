package onsite.systems.blocks.database;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultEventLoopGroupProvider;
import io.lettuce.core.resource.Delay;
import io.netty.util.concurrent.EventExecutorGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import onsite.systems.blocks.resilience.OutageLogger;

/// A Redis client that fails fast while Redis is down, and reconnects within a second of its return.
///
/// Lettuce's defaults do neither: they buffer commands in memory until the connection returns, and pause for up to 30
/// seconds between attempts.
public final class Redis implements AutoCloseable {
    /// Lettuce stops its threads along with the last client. Each attempt to connect that failed
    /// shortly before would then log a stack trace, because its timeout has no thread to run on.
    private static final class LastingThreads extends DefaultEventLoopGroupProvider {
        LastingThreads() {
            super(Runtime.getRuntime().availableProcessors());
        }

        @Override
        public Promise<Boolean> release(EventExecutorGroup threads, long quiet, long timeout, TimeUnit unit) {
            return ImmediateEventExecutor.INSTANCE.<Boolean>newPromise().setSuccess(true);
        }
    }

    /// Threads shared by all clients, which try to reconnect at least twice a second.
    public static final ClientResources RESOURCES = ClientResources.builder()
            .eventLoopGroupProvider(new LastingThreads())
            .reconnectDelay(Delay.exponential(Duration.ofMillis(10), Duration.ofMillis(500), 2, TimeUnit.MILLISECONDS))
            .build();

    private final OutageLogger outage = new OutageLogger("Redis");
    private final RedisClient client;
    private volatile boolean closed;

    /// @param address such as `redis://127.0.0.1:6379`
    public Redis(String address) {
        client = RedisClient.create(RESOURCES, address);
        client.setOptions(ClientOptions.builder()
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .build());
        client.addListener(new RedisConnectionStateListener() {
            @Override
            public void onRedisConnected(RedisChannelHandler<?, ?> line, SocketAddress to) {
                outage.succeeded();
            }

            @Override
            public void onRedisDisconnected(RedisChannelHandler<?, ?> line) {
                if (!closed) {
                    outage.failed("The connection broke.");
                }
            }
        });
    }

    /// Opens connections, which [#close] closes.
    public RedisClient client() {
        return client;
    }

    @Override
    public void close() {
        closed = true;
        client.shutdown();
    }
}
