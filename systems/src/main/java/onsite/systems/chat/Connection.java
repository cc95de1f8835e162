package onsite.systems.chat;

import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import onsite.systems.blocks.delivery.OrderedDelivery;
import onsite.systems.blocks.resilience.Unavailable;
import onsite.systems.chat.Protocol.Message;
import onsite.systems.chat.Protocol.Problem;
import onsite.systems.chat.Protocol.Reply;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;

/// One client's WebSocket. [OrderedDelivery] makes sure that the client gets each message once and in order, however it
/// reaches this server.
///
/// All writes and deliveries run on one virtual thread, so they need no lock. When a client reads so slowly that
/// the work piles up, we disconnect it. It can reconnect and resume.
final class Connection {
    private static final int WAITING_MAX = 1_000;

    private final String user;
    private final Session socket;
    private final OrderedDelivery<Message> delivery;
    private final ExecutorService thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            Thread.ofVirtual().factory(),
            (_, _) -> close());
    private volatile boolean turnedAway;

    /// @param lastSeqs of the user's conversations, read before the client knew that it's connected
    Connection(String user, Session socket, MessageStore store, Map<String, Long> lastSeqs) {
        this.user = user;
        this.socket = socket;
        delivery = new OrderedDelivery<>(store::messages, lastSeqs, this::write);
    }

    String user() {
        return user;
    }

    private void next(Runnable task) {
        thread.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                if (socket.isOpen() && Unavailable.in(e).isEmpty()) {
                    System.err.println("Hanging up on " + user + ": " + e.getMessage());
                }
                close(); // if it's still there, it'll come back and resume
            }
        });
    }

    void send(Reply reply) {
        next(() -> write(reply));
    }

    /// Sends the error and disconnects. The client reconnects, and resends what we haven't accepted.
    void turnAway(Problem problem) {
        turnedAway = true;
        next(() -> {
            write(problem);
            socket.close(StatusCode.TRY_AGAIN_LATER, problem.error(), Callback.NOOP);
        });
    }

    boolean isTurnedAway() {
        return turnedAway;
    }

    /// Delivers a newly written message.
    void deliver(Message message) {
        next(() -> delivery.deliver(message.conversation(), message.seq(), message));
    }

    /// Catches the client up if it lacks messages up to number `last`. Usually, it has them all.
    void checkFor(String conversation, long last) {
        next(() -> delivery.checkFor(conversation, last));
    }

    /// Resumes after `seq`, which the client has from an earlier connection.
    void resume(String conversation, long seq) {
        next(() -> delivery.resume(conversation, seq));
    }

    /// Blocks until the frame is in the socket's buffer.
    private void write(Reply reply) {
        var done = new Callback.Completable();
        socket.sendText(Protocol.write(reply), done);
        done.join();
    }

    void close() {
        thread.shutdownNow();
        socket.disconnect();
    }
}
