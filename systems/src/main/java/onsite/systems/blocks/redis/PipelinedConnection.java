package onsite.systems.blocks.redis;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A pipelined connection to a RESP server. Many threads share it, and their commands arrive in the order in which they
/// were sent.
///
/// [#send] only queues a command, so it's fast enough to call while holding a lock. A thread that waits for a reply
/// flushes the whole queue first. Under load, one packet carries the commands of many threads.
public final class PipelinedConnection implements AutoCloseable {
    /// The reply if the other side died before it replied.
    public static final String BROKEN = Reply.error("ERR the node died before it replied");

    /// A reply that will arrive.
    public record Pending(PipelinedConnection link, CompletableFuture<String> reply) {
        /// Waits for the reply, or for [#BROKEN].
        public String await() {
            link.flush();
            return reply.join();
        }
    }

    private final RespConnection wire;
    private final Queue<List<String>> unsent = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<String>> unanswered = new ArrayDeque<>();
    private boolean closed;

    /// @throws IOException if nobody listens there
    public PipelinedConnection(int port) throws IOException {
        wire = new RespConnection(new Socket(InetAddress.getLoopbackAddress(), port));
        Thread.ofPlatform().daemon().start(this::read);
    }

    public synchronized Pending send(List<String> command) {
        var reply = new CompletableFuture<String>();
        if (closed) {
            reply.complete(BROKEN);
        } else {
            unanswered.add(reply);
            unsent.add(command);
        }
        return new Pending(this, reply);
    }

    private void flush() {
        synchronized (wire) {
            try {
                for (var next = unsent.poll(); next != null; next = unsent.poll()) {
                    wire.write(next);
                }
                wire.flush();
            } catch (IOException e) {
                close();
            }
        }
    }

    private void read() {
        try {
            while (true) {
                complete(wire.readReply());
            }
        } catch (IOException e) {
            close();
        }
    }

    private synchronized void complete(String reply) {
        if (!closed) {
            unanswered.remove().complete(reply);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        unanswered.forEach(reply -> reply.complete(BROKEN));
        unanswered.clear();
        try {
            wire.close();
        } catch (IOException e) {
            // The connection is being discarded anyway.
        }
    }
}
