package onsite.systems.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A round-robin TCP load balancer that skips servers that are down.
///
/// It copies bytes without parsing them ("layer 4"), so HTTP, WebSockets and uploads all work. The price: it can't
/// retry a failed request on another server. When a server dies, clients see their connection break, and have to try
/// again.
///
/// One non-blocking event loop serves all connections, as in nginx. Waking up a thread for each packet costs more than
/// copying the packet.
public final class LoadBalancer implements AutoCloseable {
    private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");
    private static final int WAITING_CONNECTIONS_MAX = 1024;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final long PAUSE_NANOS = 10_000_000;

    private final List<Integer> servers;
    private final ServerSocketChannel listener = ServerSocketChannel.open();
    private final Selector selector;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final Thread thread;
    private int turn;
    private volatile boolean closed;

    /// @param servers their ports
    public LoadBalancer(int port, List<Integer> servers) throws IOException {
        this.servers = servers;
        try {
            listener.bind(new InetSocketAddress(HERE, port), WAITING_CONNECTIONS_MAX);
            selector = Selector.open();
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        thread = Thread.ofPlatform().daemon().name("load-balancer").start(this::run);
    }

    private void run() {
        try (selector) {
            while (!closed) {
                selector.select(key -> {
                    if (key.attachment() instanceof End end) {
                        end.proceed();
                    } else {
                        accept();
                    }
                });
            }
            List.copyOf(selector.keys()).forEach(key -> close(key.channel()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept() {
        SocketChannel client = null;
        try {
            client = listener.accept();
            if (client != null) {
                new End(client).connect(turn, servers.size());
                turn = (turn + 1) % servers.size();
            }
        } catch (IOException e) {
            // Out of file descriptors. Pause until some are free.
            close(client);
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /// Our connection to a client, or the one to its server.
    private final class End {
        private final SocketChannel channel;
        private final SelectionKey key;
        private End other = this;

        /// Bytes from the other end that this one couldn't take yet. We read no more until they're sent
        /// (backpressure).
        private @Nullable ByteBuffer unsent;

        private boolean finished; // it has nothing more to say
        private int server;
        private int serversLeft;

        End(SocketChannel channel) throws IOException {
            this.channel = channel;
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            key = channel.configureBlocking(false).register(selector, 0, this);
        }

        /// Finds a server for this client, or hangs up if all of them are down.
        void connect(int first, int count) throws IOException {
            for (int i = 0; i < count; i++) {
                other = new End(SocketChannel.open());
                other.other = this;
                other.server = (first + i) % servers.size();
                other.serversLeft = count - i - 1;
                try {
                    other.channel.connect(new InetSocketAddress(HERE, servers.get(other.server)));
                    watch();
                    return;
                } catch (IOException down) {
                    close(other.channel);
                }
            }
            close(channel);
        }

        void proceed() {
            if (!key.isValid()) {
                return; // the other end broke a moment ago
            }
            try {
                if (key.isConnectable()) {
                    finishConnecting();
                    return;
                }
                if (key.isWritable() && unsent != null) {
                    write(unsent);
                }
                if (key.isReadable() && other.unsent == null) {
                    read();
                }
                watch();
            } catch (IOException broken) {
                close(channel);
                close(other.channel);
            }
        }

        private void finishConnecting() throws IOException {
            try {
                channel.finishConnect();
                watch();
            } catch (IOException down) {
                close(channel);
                other.connect(server + 1, serversLeft);
            }
        }

        private void read() throws IOException {
            if (channel.read(buffer.clear()) < 0) {
                finished = true;
                other.channel.shutdownOutput(); // the other direction may have more to say
            } else {
                other.write(buffer.flip());
            }
        }

        private void write(ByteBuffer bytes) throws IOException {
            channel.write(bytes);
            unsent = bytes.hasRemaining()
                    ? ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()
                    : null;
        }

        /// Tells the selector what both ends are waiting for.
        private void watch() {
            if (finished && other.finished) {
                close(channel);
                close(other.channel);
            } else {
                key.interestOps(interest());
                other.key.interestOps(other.interest());
            }
        }

        private int interest() {
            if (!channel.isConnected() || !other.channel.isConnected()) {
                return channel.isConnected() ? 0 : SelectionKey.OP_CONNECT;
            }
            return (finished || other.unsent != null ? 0 : SelectionKey.OP_READ)
                    | (unsent == null ? 0 : SelectionKey.OP_WRITE);
        }
    }

    private static void close(@Nullable Channel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // It was broken anyway.
        }
    }

    /// Closes all connections, and returns once the port is free.
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
