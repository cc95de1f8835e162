package onsite.systems.blocks.counting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BatchedCounterTest {
    private static final int CALLERS = 8;
    private static final int CLICKS_EACH = 10_000;

    /// Also if a batch can't be saved.
    @Test
    void countsEachClickOnceWhileOthersSave() {
        var saved = new ConcurrentHashMap<String, Long>();
        var batches = new AtomicInteger();
        try (var counter = new BatchedCounter(batch -> {
            if (batches.incrementAndGet() == 2) {
                throw new IllegalStateException("the database is down");
            }
            batch.forEach((key, count) -> saved.merge(key, count, Long::sum));
        })) {
            try (var callers = Executors.newFixedThreadPool(CALLERS)) {
                for (int caller = 0; caller < CALLERS; caller++) {
                    callers.execute(() -> {
                        for (int i = 0; i < CLICKS_EACH; i++) {
                            counter.add("link " + i % 10);
                            if (i % 1_000 == 0) {
                                counter.flush();
                            }
                        }
                    });
                }
            }
            counter.flush();
            counter.flush(); // in case the first one failed
        }
        long each = (long) CALLERS * CLICKS_EACH / 10;
        assertThat(saved).hasSize(10).allSatisfy((_, count) -> assertThat(count).isEqualTo(each));
    }
}
