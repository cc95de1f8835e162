package onsite.app.platform.store.database;

import java.time.Clock;
import java.time.ZoneId;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import onsite.app.platform.store.Store;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Background database maintenance: checkpoints the WAL, detects a missing file, makes the daily backup, and
/// finishes an erasure that was cut short.
public final class DatabaseMaintenance implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DatabaseMaintenance.class);

    /// Delayed, so that it doesn't slow the first page loads.
    private static final long FIRST_BACKUP_SECONDS = 15;

    private static final long BACKUP_PAUSE_SECONDS = 600;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().daemon().name("upkeep-", 1).factory());

    public DatabaseMaintenance(Store store, Clock clock, ZoneId zone) {
        every(1, 1, store::checkpoint);
        every(0, BACKUP_PAUSE_SECONDS, store::finishErasures);
        every(
                FIRST_BACKUP_SECONDS,
                BACKUP_PAUSE_SECONDS,
                () -> store.backups().daily(store, clock.instant().atZone(zone)));
    }

    private void every(long firstSeconds, long pauseSeconds, Runnable task) {
        var said = new AtomicReference<>("");
        Runnable logged = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                String sentence = String.valueOf(e.getMessage());
                if (!sentence.equals(said.getAndSet(sentence))) {
                    log.warn("{}", sentence);
                }
            }
        };
        var _ = threads.scheduleWithFixedDelay(logged, firstSeconds, pauseSeconds, TimeUnit.SECONDS);
    }

    /// Waits for a backup that has begun.
    @Override
    public void close() {
        threads.close();
    }
}
