package onsite.systems.distributedcache;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.systems.blocks.consistenthashing.Ring;
import onsite.systems.blocks.redis.PipelinedConnection;
import onsite.systems.blocks.redis.RespConnection;

/// Forwards one client's commands to the nodes that own the keys, so clients can talk to any node.
///
/// Redis Cluster instead redirects the client to the right node. That saves a hop, but it needs cluster-aware clients.
///
/// Commands that arrive together are pipelined (a "batch"), without waiting for replies in between. Still, commands on
/// the same key run in order, even if it moves to another node meanwhile: all go to the node that owned it when the
/// batch began, and once that node refuses one, it refuses the rest.
final class Router implements AutoCloseable {
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private final Node node;
    private final ClusterMembership members;

    /// Clients don't share these connections, to avoid head-of-line blocking.
    private final Map<Integer, RespConnection> connections = new HashMap<>();

    private Ring ring;
    private long batch;
    private long refused = -1;
    private boolean unsent;

    /// Whether this node has lent keys through this router.
    private boolean borrowing;

    Router(Node node) {
        this.node = node;
        members = node.members();
        ring = members.ring();
    }

    /// Begins the next batch. The replies to the last one must have been read.
    void next() {
        batch++;
        if (ring != members.ring()) {
            disconnect(); // at the other end may be a node that has died since
            ring = members.ring();
        }
    }

    /// The keys of a request, by owner.
    private SortedMap<Integer, List<String>> owners(Request request) {
        return request.keys().stream()
                .collect(Collectors.groupingBy(
                        key -> ClusterMembership.owner(ring, key), TreeMap::new, Collectors.toList()));
    }

    /// Starts a request with one key at most. For any other, finish the batch and [#run] it.
    ///
    /// @return waits for the reply. Call [#flush] first, and ask for replies in order
    Optional<Supplier<String>> start(Request request) {
        if (request.keys().size() > 1) {
            return Optional.empty(); // if we had to repeat it, later commands could overtake it
        }
        Supplier<String> reply = send(request);
        return Optional.of(() -> {
            String first = reply.get();
            if (!isHarmlessToRepeat(first, request)) {
                return first;
            }
            try (var router = new Router(node)) { // this one has replies on their way
                return router.run(request);
            }
        });
    }

    /// Runs a request on its own, and waits for the reply. Keys move when a node dies or joins.
    /// That takes a moment, so we try again.
    String run(Request request) {
        return insist(() -> {
            next();
            SortedMap<Integer, List<String>> owners = owners(request);
            String reply;
            if (owners.size() > 1) {
                reply = new CrossNodeTransaction(node, this)
                        .run(request, owners, ring.nodes().toString());
            } else {
                Supplier<String> started = send(request);
                flush();
                reply = started.get();
            }
            return isHarmlessToRepeat(reply, request) ? Node.TRY_AGAIN : reply;
        });
    }

    private Supplier<String> send(Request request) {
        List<String> keys = request.keys();
        int owner = keys.isEmpty() ? members.self() : ClusterMembership.owner(ring, keys.getFirst());
        return owner == members.self()
                ? runHere(batch, request)
                : send(owner, NodeMessages.of("RUN", String.valueOf(batch), request.pack()));
    }

    private Supplier<String> runHere(long batch, Request request) {
        Optional<Supplier<String>> reply = batch == refused ? Optional.empty() : node.start(request);
        if (reply.isEmpty()) {
            refused = batch;
        }
        return reply.orElse(() -> Node.TRY_AGAIN);
    }

    /// Starts handling a message on this node, for a client or for another node's router.
    Supplier<String> receive(List<String> message) {
        String detail = message.get(2);
        List<String> words = message.subList(3, message.size());
        if (message.get(1).equals("RUN")) {
            return runHere(Long.parseLong(detail), Request.unpack(words));
        }
        if (message.get(1).equals("RETURN") && borrowing) {
            borrowing = false;
            return node.takeBack(NodeMessages.unpack(words), Long.parseLong(detail));
        }
        boolean borrows = message.get(1).equals("BORROW");
        String reply = borrows ? node.lend(detail, words) : node.answer(message);
        borrowing |= borrows && !reply.equals(Node.TRY_AGAIN);
        return () -> reply;
    }

    /// Reads are idempotent. But if a node dies before it replies to an INCR, that may have counted already. Only
    /// the client can decide what to do.
    private static boolean isHarmlessToRepeat(String reply, Request request) {
        return reply.equals(Node.TRY_AGAIN) || reply.equals(PipelinedConnection.BROKEN) && !request.writes();
    }

    private static String insist(Supplier<String> attempt) {
        long started = System.nanoTime();
        String reply = attempt.get();
        while (reply.equals(Node.TRY_AGAIN) && System.nanoTime() - started < PATIENCE_NANOS) {
            LockSupport.parkNanos(Node.RETRY_NANOS);
            reply = attempt.get();
        }
        return reply;
    }

    /// Scatter-gather: asks every node. If they disagree on the membership, keys are moving, and we ask again. So
    /// no key is missed.
    String askAll(String question, List<String> details, Function<List<String>, String> combine) {
        return insist(() -> {
            next();
            List<String> message = NodeMessages.of(question, ring.nodes().toString(), details);
            List<Supplier<String>> pending =
                    ring.nodes().stream().map(each -> send(each, message)).toList();
            flush();
            List<String> replies = pending.stream().map(Supplier::get).toList();
            return replies.stream().anyMatch(reply -> reply.startsWith("-")) ? Node.TRY_AGAIN : combine.apply(replies);
        });
    }

    /// @return waits for the reply. Call [#flush] first
    Supplier<String> send(int owner, List<String> message) {
        if (owner == members.self()) {
            return receive(message);
        }
        try {
            RespConnection wire = connections.get(owner);
            if (wire == null) {
                wire = new RespConnection(new Socket(InetAddress.getLoopbackAddress(), members.port(owner)));
                connections.put(owner, wire);
            }
            wire.write(message);
            unsent = true;
            return replyFrom(wire);
        } catch (IOException e) {
            return () -> Node.TRY_AGAIN; // it didn't get the whole message
        }
    }

    private static Supplier<String> replyFrom(RespConnection wire) {
        return () -> {
            try {
                return wire.readReply();
            } catch (IOException e) {
                return PipelinedConnection.BROKEN;
            }
        };
    }

    /// Sends the buffered messages.
    void flush() {
        if (!unsent) {
            return;
        }
        unsent = false;
        LockSupport.parkNanos(node.delayNanos());
        for (RespConnection wire : connections.values()) {
            try {
                wire.flush();
            } catch (IOException e) {
                // The thread that waits for a reply will notice.
            }
        }
    }

    @Override
    public void close() {
        if (borrowing) { // the borrower has died
            borrowing = false;
            var _ = node.takeBack(List.of(), 0);
        }
        disconnect();
    }

    private void disconnect() {
        for (RespConnection wire : connections.values()) {
            try {
                wire.close();
            } catch (IOException e) {
                // The connection is being discarded anyway.
            }
        }
        connections.clear();
    }
}
