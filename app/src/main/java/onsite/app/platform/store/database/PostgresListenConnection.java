package onsite.app.platform.store.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.function.Consumer;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The dedicated connection on which PostgreSQL delivers [DatabasePubSub]. `LISTEN` needs one outside the pool.
final class PostgresListenConnection {
    static final String CHANNEL = "onsite";

    private static final Logger log = LoggerFactory.getLogger(PostgresListenConnection.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /// After this much silence, a query checks that the connection is still alive.
    private static final int SILENCE_MILLIS = 2000;

    private final DatabaseUrl url;
    private final Consumer<String> heard;
    private final Runnable connected;
    private final Runnable lost;
    private final Thread thread = Thread.ofPlatform().daemon().name("signals").unstarted(this::run);
    private volatile boolean closed;

    private PostgresListenConnection(DatabaseUrl url, Consumer<String> heard, Runnable connected, Runnable lost) {
        this.url = url;
        this.heard = heard;
        this.connected = connected;
        this.lost = lost;
    }

    /// @param connected called whenever listening has begun, for the first time or again
    public static PostgresListenConnection open(
            DatabaseUrl url, Consumer<String> heard, Runnable connected, Runnable lost) {
        var line = new PostgresListenConnection(url, heard, connected, lost);
        line.thread.start();
        return line;
    }

    private void run() {
        Properties properties = PostgreSqlBackend.properties(url);
        properties.setProperty("socketTimeout", "5");
        while (!closed) {
            try (Connection connection = DriverManager.getConnection(url.jdbc(), properties);
                    Statement statement = connection.createStatement()) {
                statement.execute("listen " + CHANNEL);
                connected.run();
                receive(connection.unwrap(PGConnection.class), statement);
            } catch (SQLException e) {
                log.debug("no signals from {}: {}", url, e.getMessage());
                lost.run();
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void receive(PGConnection connection, Statement statement) throws SQLException {
        while (!closed) {
            PGNotification[] signals = connection.getNotifications(SILENCE_MILLIS);
            if (signals.length == 0) {
                statement.execute("select 1");
            }
            for (int i = 0; i < signals.length && !closed; i++) {
                heard.accept(signals[i].getParameter());
            }
        }
    }

    /// The connection ends within two seconds.
    void close() {
        closed = true;
        thread.interrupt();
    }
}
