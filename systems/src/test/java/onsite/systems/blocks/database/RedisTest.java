package onsite.systems.blocks.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.resource.Transports;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RedisTest {
    @Test
    void threadsOutliveTheLastClient() throws Exception {
        var provider = Redis.RESOURCES.eventLoopGroupProvider();
        EventLoopGroup threads = provider.allocate(Transports.eventLoopGroupClass());
        provider.release(threads, 0, 0, TimeUnit.SECONDS).get();
        assertThat(threads.isShuttingDown()).isFalse();
        assertThat(threads.submit(() -> Thread.currentThread().isDaemon()).get())
                .isTrue();
    }
}
