package onsite.systems.distributedcache;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.systems.blocks.consistenthashing.Ring;
import onsite.systems.blocks.redis.PipelinedConnection;
import onsite.systems.blocks.redis.Reply;

/// One node's view of the cluster's membership. Each key has an owner, and a replica on one more node.
///
/// Any thread may read the [#ring]. Everything else needs the lock of [Node].
final class ClusterMembership {
    private static final int NODES_PER_KEY = 2;

    private final int self;
    private final List<Integer> ports;
    private final Map<Integer, PipelinedConnection> links = new HashMap<>();
    private volatile Ring ring;

    /// @param ports by number of the node
    ClusterMembership(int self, List<Integer> ports) {
        this.self = self;
        this.ports = ports;
        ring = new Ring(List.of(self));
    }

    int self() {
        return self;
    }

    /// Where a node listens.
    int port(int node) {
        return ports.get(node);
    }

    Ring ring() {
        return ring;
    }

    boolean contains(int node) {
        return ring.nodes().contains(node);
    }

    /// The part of a key that decides where it lives: its hash tag, or else all of it. The keys
    /// `{ada}:cart` and `{ada}:orders` have the tag `ada`, so they always share their nodes.
    static String tag(String key) {
        int open = key.indexOf('{');
        int close = open < 0 ? -1 : key.indexOf('}', open);
        return close > open + 1 ? key.substring(open + 1, close) : key;
    }

    static int owner(Ring ring, String key) {
        return ring.owner(tag(key));
    }

    private static List<Integer> keepers(Ring ring, String key) {
        return ring.owners(tag(key), NODES_PER_KEY);
    }

    boolean weOwn(String key) {
        return owner(ring, key) == self;
    }

    boolean weKeep(String key) {
        return keepers(ring, key).contains(self);
    }

    void add(int node, PipelinedConnection link) {
        links.put(node, link);
        ring = ring.with(node);
    }

    void addAllThatRun() {
        for (int node = 0; node < ports.size(); node++) {
            if (node != self) {
                try {
                    add(node, new PipelinedConnection(port(node)));
                } catch (IOException e) {
                    // It isn't running. When it starts, it will join us.
                }
            }
        }
    }

    void remove(int node) {
        ring = ring.without(node);
        Objects.requireNonNull(links.remove(node)).close();
    }

    /// The other node that stores this key, unless this is the only node.
    private Optional<Integer> neighbor(String key) {
        return keepers(ring, key).stream().filter(node -> node != self).findFirst();
    }

    /// Replicates changes. Each replica gets one message, so it applies all of its changes or none. Call it under
    /// the lock in which the keys changed, so that replicas change in the same order.
    ///
    /// @param now when they happened
    List<PipelinedConnection.Pending> copy(List<List<String>> changes, long now) {
        var byNode = new HashMap<Integer, List<List<String>>>();
        for (List<String> words : changes) {
            neighbor(words.get(1))
                    .ifPresent(node ->
                            byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(words));
        }
        var sent = new ArrayList<PipelinedConnection.Pending>();
        byNode.forEach((node, its) -> sent.add(tell(node, NodeMessages.changes("COPY", now, its))));
        return sent;
    }

    List<PipelinedConnection.Pending> tellAll(List<String> message) {
        return links.values().stream().map(link -> link.send(message)).toList();
    }

    private PipelinedConnection.Pending tell(int node, List<String> message) {
        return Objects.requireNonNull(links.get(node)).send(message);
    }

    /// Waits for replies.
    ///
    /// @return whether all were `OK`, which they aren't if a node died
    static boolean allDone(List<PipelinedConnection.Pending> replies) {
        return replies.stream().allMatch(reply -> reply.await().equals(Reply.OK));
    }

    /// Hands a key off to its new nodes after a membership change, if we're the first of its old nodes that is
    /// still alive.
    ///
    /// @param before the previous ring
    /// @param commands recreate the key
    void hand(String key, Ring before, Supplier<List<List<String>>> commands) {
        List<Integer> had = keepers(before, key);
        if (had.stream().filter(this::contains).findFirst().equals(Optional.of(self))) {
            var missing = new ArrayList<>(keepers(ring, key));
            missing.removeAll(had);
            for (int node : missing) {
                tell(node, NodeMessages.changes("COPY", 0, commands.get()));
            }
        }
    }
}
