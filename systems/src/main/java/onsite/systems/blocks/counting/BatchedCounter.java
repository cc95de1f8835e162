package onsite.systems.blocks.counting;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import onsite.systems.blocks.resilience.OutageLogger;

/// Counts in memory and flushes once a second. No caller waits for a write, and a thousand clicks on one link become
/// one update. The price: `kill -9` loses up to a second of counts. A clean shutdown loses none.
public final class BatchedCounter implements AutoCloseable {
    private final Map<String, Long> unsaved = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final OutageLogger outage = new OutageLogger("Saving counts");
    private final Consumer<SortedMap<String, Long>> save;

    /// @param save adds the counts to the stored ones. They're sorted, so that two servers lock rows in the same
    ///     order and can't deadlock.
    public BatchedCounter(Consumer<SortedMap<String, Long>> save) {
        this.save = save;
        var _ = timer.scheduleWithFixedDelay(this::flush, 1, 1, TimeUnit.SECONDS);
    }

    public void add(String key) {
        unsaved.merge(key, 1L, Long::sum);
    }

    /// Saves everything counted so far.
    public synchronized void flush() {
        var batch = new TreeMap<String, Long>();
        for (String key : List.copyOf(unsaved.keySet())) {
            // remove() is atomic: a click lands in this batch or in the next, never in both.
            Optional.ofNullable(unsaved.remove(key)).ifPresent(count -> batch.put(key, count));
        }
        if (batch.isEmpty()) {
            return;
        }
        try {
            save.accept(batch);
            outage.succeeded();
        } catch (RuntimeException e) {
            outage.failed(e); // we try again in a second
            batch.forEach((key, count) -> unsaved.merge(key, count, Long::sum));
        }
    }

    /// Flushes the rest. Call it after the last [#add].
    @Override
    public void close() {
        timer.close(); // waits for a flush in progress
        flush();
    }
}
