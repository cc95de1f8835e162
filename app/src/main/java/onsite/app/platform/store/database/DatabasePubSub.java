package onsite.app.platform.store.database;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import onsite.app.platform.store.DatabaseDownException;
import onsite.app.platform.store.Store;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publish/subscribe to every server and worker on this database, including the sender: `LISTEN`/`NOTIFY` on
/// PostgreSQL, in-process on SQLite.
///
/// A signal only says that the database has something new. It may get lost, and then every listener is told to catch
/// up. Thread-safe.
public final class DatabasePubSub {
    private static final Logger log = LoggerFactory.getLogger(DatabasePubSub.class);

    private final Store store;
    private final Optional<DatabaseUrl> shared;
    private final List<SignalSubscription> all = new CopyOnWriteArrayList<>();
    private Optional<PostgresListenConnection> line = Optional.empty();

    public DatabasePubSub(Store store, Optional<DatabaseUrl> shared) {
        this.store = store;
        this.shared = shared;
    }

    /// Close to unsubscribe.
    public final class SignalSubscription implements AutoCloseable {
        private final String topic;
        private final Consumer<String> heard;
        private final Runnable catchUp;

        private SignalSubscription(String topic, Consumer<String> heard, Runnable catchUp) {
            this.topic = topic;
            this.heard = heard;
            this.catchUp = catchUp;
        }

        @Override
        public void close() {
            all.remove(this);
        }
    }

    /// Inside [Store#inTransaction], the signal is sent only on commit.
    ///
    /// @param topic one word
    /// @param text less than 7,000 bytes
    public void send(String topic, String text) {
        String signal = topic + " " + text;
        store.read(handle -> {
            if (shared.isPresent()) {
                handle.select("select pg_notify(?, ?)", PostgresListenConnection.CHANNEL, signal)
                        .mapToMap()
                        .list();
            } else if (handle.isInTransaction()) {
                handle.afterCommit(() -> deliver(signal));
            } else {
                deliver(signal);
            }
            return true;
        });
    }

    /// Both callbacks must be quick: on PostgreSQL one thread calls all listeners, and on SQLite
    /// the sender does.
    ///
    /// @param heard gets the text of each signal on this topic
    /// @param catchUp called after a time in which signals may have been lost
    public synchronized SignalSubscription listen(String topic, Consumer<String> heard, Runnable catchUp) {
        var subscription = new SignalSubscription(topic, heard, catchUp);
        all.add(subscription);
        if (line.isEmpty()) {
            line = shared.map(
                    url -> PostgresListenConnection.open(url, this::deliver, this::catchUp, store::suspectOutage));
        }
        return subscription;
    }

    private void deliver(String signal) {
        for (SignalSubscription each : all) {
            if (signal.startsWith(each.topic + " ")) {
                call(() -> each.heard.accept(signal.substring(each.topic.length() + 1)));
            }
        }
    }

    private void catchUp() {
        all.forEach(each -> call(each.catchUp));
    }

    private static void call(Runnable listener) {
        try {
            listener.run();
        } catch (DatabaseDownException e) {
            log.debug("a listener will catch up when the database is back", e);
        } catch (RuntimeException e) {
            log.warn("a listener failed", e);
        }
    }

    public synchronized void close() {
        line.ifPresent(PostgresListenConnection::close);
    }
}
