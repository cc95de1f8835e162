package onsite.systems.blocks.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import onsite.systems.blocks.resilience.Backoff;
import org.jspecify.annotations.Nullable;

/// A client WebSocket that reconnects when it breaks. Each new connection begins with a greeting, which can ask for
/// what the last one missed.
///
/// When a server dies, all its clients notice at once. So each waits a random time, or the thundering herd would
/// overwhelm the next server.
public abstract class ReconnectingWebSocket implements AutoCloseable {
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofMillis(500), new Random());
    private final int port;
    private final String path;
    private volatile @Nullable TextWebSocket line;
    private volatile boolean closed;

    /// Doesn't connect yet.
    ///
    /// @param path on this machine; encoded, with its query
    protected ReconnectingWebSocket(int port, String path) {
        this.port = port;
        this.path = path;
    }

    /// The messages to send first on a new connection. Nothing is received before they're sent.
    protected abstract List<String> greeting();

    /// Receives each message, in order, and only from the latest connection.
    protected abstract void receive(String text);

    /// Returns once there is a connection, or after [#close].
    protected final synchronized void connect() {
        for (int retry = 0; !closed; retry++) {
            try {
                var socket = new TextWebSocket(port, path);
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

    /// Sends a message if there is a connection. It may get lost.
    protected final synchronized void send(String text) {
        TextWebSocket socket = line;
        if (socket != null) {
            try {
                socket.send(text);
            } catch (IOException e) {
                // The connection is dead. Its listener will notice, and reconnect.
            }
        }
    }

    private void listen(TextWebSocket socket) {
        try (socket) {
            while (!closed) {
                String text = socket.read();
                synchronized (this) {
                    receive(text);
                }
            }
        } catch (IOException | RuntimeException e) {
            // Back off even before the first attempt: a server may keep accepting and then disconnecting.
            LockSupport.parkNanos(backoff.pause(1).toNanos());
            connect();
        }
    }

    @Override
    public void close() {
        closed = true;
        TextWebSocket socket = line;
        if (socket != null) {
            socket.close();
        }
    }
}
