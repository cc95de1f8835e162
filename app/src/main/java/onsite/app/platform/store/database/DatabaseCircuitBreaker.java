package onsite.app.platform.store.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import onsite.app.platform.store.DatabaseDownException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A circuit breaker for a group's database: while it's down, requests fail fast instead of queuing for connections.
/// Logs one line when an outage begins, and one when it ends. Thread-safe.
public final class DatabaseCircuitBreaker {
    private static final Logger log = LoggerFactory.getLogger(DatabaseCircuitBreaker.class);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final DatabaseUrl url;
    private final Runnable dropConnections;
    private final AtomicBoolean probing = new AtomicBoolean();
    private volatile boolean down;
    private volatile boolean closed;

    /// @param dropConnections makes the pool discard the connections from before the outage
    public DatabaseCircuitBreaker(DatabaseUrl url, Runnable dropConnections) {
        this.url = url;
        this.dropConnections = dropConnections;
    }

    /// @throws DatabaseDownException during an outage
    public void check() {
        if (down) {
            throw new DatabaseDownException(null);
        }
    }

    /// Reports a failed connection. It's an outage only if a new one fails, too.
    public void suspect() {
        if (!closed && probing.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("probing-database").start(this::probe);
        }
    }

    private void probe() {
        try {
            while (!closed && !answers()) {
                Thread.sleep(PAUSE);
            }
            if (down && !closed) {
                dropConnections.run();
                log.warn("the database {} is back", url);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            down = false;
            probing.set(false);
        }
    }

    private boolean answers() {
        try (Connection _ = DriverManager.getConnection(url.jdbc(), PostgreSqlBackend.properties(url))) {
            return true;
        } catch (SQLException e) {
            if (PostgreSqlBackend.isCrowded(e)) {
                return true;
            }
            if (!down) {
                log.warn("the database {} is down: {}", url, e.getMessage());
            }
            down = true;
            return false;
        }
    }

    public void close() {
        closed = true;
    }
}
