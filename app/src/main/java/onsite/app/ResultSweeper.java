package onsite.app;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the results that no page has asked for, so that the next upgrade can't change them: those of imports, and of
/// rounds whose verdicts came after the end. Runs in the background when the server starts, and
/// again when it stops.
final class ResultSweeper implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ResultSweeper.class);

    /// The next start does what's left after this time.
    private static final Duration STOP_MAX = Duration.ofSeconds(5);

    private final Store store;
    private final Consumer<PersonId> keepResults;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("keeping-results").factory());
    private volatile boolean closed;

    ResultSweeper(Store store, Consumer<PersonId> keepResults) {
        this.store = store;
        this.keepResults = keepResults;
    }

    synchronized void sweepInBackground() {
        if (!thread.isShutdown()) {
            thread.execute(this::sweep);
        }
    }

    private void sweep() {
        try {
            store.people().forEach(this::sweepJournal);
        } catch (RuntimeException e) {
            log.debug("can't look for results to store; the next start tries again", e);
        }
    }

    private void sweepJournal(PersonId person) {
        if (closed) {
            return;
        }
        try {
            keepResults.accept(person);
        } catch (RuntimeException e) {
            if (!closed) {
                log.warn("can't store the results of person {} yet: {}", person.n(), e.toString());
            }
        }
    }

    @Override
    public synchronized void close() {
        sweepInBackground();
        thread.shutdown();
        try {
            thread.awaitTermination(STOP_MAX.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        closed = true;
    }
}
