package onsite.systems.blocks.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CacheTest {
    private static final int CALLERS = 100;

    @Test
    void keepsWhatWasUsedMostRecently() {
        var cache = new Cache<String, String>(2);
        for (String key : List.of("a", "b", "a", "c")) {
            assertThat(cache.get(key, Optional::of)).contains(key);
        }
        assertThat(cache.get("a", _ -> Optional.of("loaded again"))).contains("a");
        assertThat(cache.get("b", _ -> Optional.of("loaded again"))).contains("loaded again");
    }

    @Test
    void neverRemembersThatAValueIsMissing() {
        var cache = new Cache<String, String>(2);
        assertThat(cache.get("a", _ -> Optional.empty())).isEmpty();
        assertThat(cache.get("a", Optional::of)).contains("a");
    }

    /// The first load doesn't end before everybody else is on the way. However late they arrive,
    /// they find the value: in flight, or in the cache.
    @Test
    void manyMissesCauseOneLoad() throws Exception {
        var cache = new Cache<String, String>(10);
        var loads = new AtomicInteger();
        var started = new CountDownLatch(CALLERS);
        try (var callers = Executors.newFixedThreadPool(CALLERS)) {
            List<Future<Optional<String>>> values = IntStream.range(0, CALLERS)
                    .mapToObj(_ -> callers.submit(() -> {
                        started.countDown();
                        return cache.get("popular", key -> {
                            loads.incrementAndGet();
                            await(started);
                            return Optional.of(key);
                        });
                    }))
                    .toList();
            for (var value : values) {
                assertThat(value.get()).contains("popular");
            }
        }
        assertThat(loads).hasValue(1);
    }

    @Test
    void aFailedLoadDoesNotBlockTheNextOne() {
        var cache = new Cache<String, String>(2);
        assertThatThrownBy(() -> cache.get("a", _ -> {
                    throw new IllegalStateException("the database is down");
                }))
                .hasMessage("the database is down");
        assertThat(cache.get("a", Optional::of)).contains("a");
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
