package onsite.systems.blocks.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import onsite.systems.blocks.resilience.Backoff;
import org.jspecify.annotations.Nullable;

/// A client's WebSocket that connects again when it breaks. Each new connection begins with a
/// greeting, which can say what the last one missed.
///
/// When a server dies, all its clients notice at once. So each waits for a random time, or together
/// they would overwhelm the next server.
public abstract class LastingSocket implements AutoCloseable {
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofMillis(500), new Random());
    private final int port;
    private final String path;
    private volatile @Nullable TextSocket line;
    private volatile boolean closed;

    /// Doesn't connect yet.
    ///
    /// @param path on this machine; encoded, with its query
    protected LastingSocket(int port, String path) {
        this.port = port;
        this.path = path;
    }

    /// What to send first on a new connection. Nothing arrives before it's sent.
    protected abstract List<String> greeting();

    /// Gets each text, in order, and only from the latest connection.
    protected abstract void receive(String text);

    /// Returns once there is a connection, or after [#close].
    protected final synchronized void connect() {
        for (int retry = 0; !closed; retry++) {
            try {
                var socket = new TextSocket(port, path);
                line = socket;
                greeting().forEach(this::send);
                Thread.ofVirtual().start(() -> listen(socket));
                return;
            } catch (IOException e) {
                // No server is up, or it died just now.
                LockSupport.parkNanos(backoff.pause(retry).toNanos());
            }
        }
    }

    /// Sends a text, if there is a connection. It may get lost.
    protected final synchronized void send(String text) {
        TextSocket socket = line;
        if (socket != null) {
            try {
                socket.send(text);
            } catch (IOException e) {
                // The line is dead. Its listener will notice, and connect again.
            }
        }
    }

    private void listen(TextSocket socket) {
        try (socket) {
            while (!closed) {
                String text = socket.read();
                synchronized (this) {
                    receive(text);
                }
            }
        } catch (IOException | RuntimeException e) {
            // Even before the first attempt: a server may accept us and hang up, again and again.
            LockSupport.parkNanos(backoff.pause(1).toNanos());
            connect();
        }
    }

    @Override
    public void close() {
        closed = true;
        TextSocket socket = line;
        if (socket != null) {
            socket.close();
        }
    }
}
