package onsite.systems.distributedcache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import onsite.systems.blocks.redis.PipelinedConnection;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.Store;
import onsite.systems.blocks.redis.Transaction;

/// Runs a request whose keys are on several nodes. We borrow the keys from their owners, run it here, and send each
/// owner its changes. Redis Cluster refuses such a request.
///
/// An owner runs nothing else while its keys are lent, so nobody sees half of the changes. That's two-phase locking,
/// with whole nodes as locks. Every node borrows from the lowest number first, so there are no deadlocks.
///
/// It's slow, because whole values travel and other clients wait. And if a node dies while the changes go back, some
/// owners may have theirs and others not; the client gets no `OK` then. Closing that gap takes two-phase commit. Keys
/// with the same hash tag have neither problem.
final class CrossNodeTransaction {
    private final Node node;
    private final Router router;
    private final Store borrowed = new Store();
    private final Map<String, String> versions = new HashMap<>();

    /// The keys that each owner has lent us.
    private final Map<Integer, Set<String>> lenders = new LinkedHashMap<>();

    CrossNodeTransaction(Node node, Router router) {
        this.node = node;
        this.router = router;
    }

    /// An owner's reply: the versions of the keys, then the commands that recreate them.
    static String contents(Store store, List<String> keys, long now) {
        var lists = new ArrayList<List<String>>();
        lists.add(keys.stream().map(key -> store.version(key, now)).toList());
        for (String key : Set.copyOf(keys)) {
            store.touch(key, now);
            lists.addAll(store.recreate(key));
        }
        return Reply.bulks(NodeMessages.pack(lists));
    }

    /// @param owners the request's keys, by owner
    /// @param members as we see them
    String run(Request request, SortedMap<Integer, List<String>> owners, String members) {
        for (var owner : owners.entrySet()) {
            if (!borrow(owner.getKey(), owner.getValue(), members)) {
                giveBack(List.of(), 0);
                return Node.TRY_AGAIN;
            }
        }
        long now = node.clock().millis();
        var transaction = new Transaction(borrowed, node.scripts(), now);
        String reply = request.run(transaction, key -> versions.getOrDefault(key, ""));
        return giveBack(transaction.changes(), now) ? reply : PipelinedConnection.BROKEN;
    }

    private boolean borrow(int owner, List<String> keys, String members) {
        Supplier<String> asked = router.send(owner, NodeMessages.of("BORROW", members, keys));
        router.flush();
        String reply = asked.get();
        if (reply.startsWith("-")) {
            return false;
        }
        lenders.put(owner, Set.copyOf(keys));
        List<List<String>> lists = NodeMessages.unpack(Reply.values(reply));
        for (int i = 0; i < keys.size(); i++) {
            versions.put(keys.get(i), lists.getFirst().get(i));
        }
        var loading = new Transaction(borrowed, node.scripts(), 0);
        lists.stream().skip(1).forEach(words -> loading.run(words, false));
        return true;
    }

    /// Returns whether every owner has applied and replicated its changes.
    private boolean giveBack(List<List<String>> changes, long now) {
        var replies = new ArrayList<Supplier<String>>();
        lenders.forEach((owner, keys) -> {
            var its = changes.stream()
                    .filter(words -> keys.contains(words.get(1)))
                    .toList();
            replies.add(router.send(owner, NodeMessages.changes("RETURN", now, its)));
        });
        router.flush();
        return replies.stream().map(Supplier::get).toList().stream().allMatch(Reply.OK::equals);
    }
}
