package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import onsite.linearizability.History;
import onsite.linearizability.Linearizability;
import onsite.linearizability.LinearizabilityResult;
import onsite.linearizability.Operation;
import onsite.linearizability.SearchBudget;
import onsite.linearizability.SequentialModel;
import org.jspecify.annotations.Nullable;

/// `lin-kv`: each key is a linearizable register with compare-and-set.
///
/// Clients move on to new keys, and never write a value twice, which keeps the check fast. A read
/// that fails with "key does not exist" has read null. Other definite errors prove nothing.
final class LinKvWorkload implements Workload {
    private static final int KEYS = 2;
    private static final int WRITES_PER_ROUND = 30;

    private final int readers;
    private final Random random;
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Integer, String> lines = new HashMap<>();
    private final Map<Integer, Integer> lastWritten = new HashMap<>();

    /// Keys with an acknowledged write, until any node answers a final read. Followers may refuse to.
    private final Set<Integer> unread = new TreeSet<>();

    private int writes;

    /// With two clients for each node, one of them only reads. Otherwise, all clients of a deposed
    /// leader would soon be waiting for writes, and nobody would see its stale reads.
    LinKvWorkload(int nodeCount, int clients, Random random) {
        this.readers = clients >= 2 * nodeCount ? nodeCount : 0;
        this.random = random;
    }

    @Override
    public ObjectNode request(int client) {
        int key = writes / WRITES_PER_ROUND * KEYS + random.nextInt(KEYS);
        if (client <= readers || random.nextInt(3) == 0) {
            return MessageJson.of("read").put("key", key);
        }
        int value = writes++ % WRITES_PER_ROUND;
        int from = random.nextInt(4) > 0 ? lastWritten.getOrDefault(key, 0) : random.nextInt(value + 1);
        return random.nextBoolean()
                ? MessageJson.of("write").put("key", key).put("value", value)
                : MessageJson.of("cas").put("key", key).put("from", from).put("to", value);
    }

    @Override
    public void see(RequestResponsePair exchange) {
        JsonNode request = exchange.request();
        if (exchange.type().equals("read")) {
            if (exchange.isOk()) {
                JsonNode value = exchange.field("value");
                add(exchange, null, value.isNull() ? null : Long.valueOf(exchange.integer(value)), exchange.end());
            } else if (exchange.got(ErrorCode.KEY_DOES_NOT_EXIST)) {
                add(exchange, null, null, exchange.end());
            }
        } else if (exchange.outcome() != RequestResponsePair.Outcome.FAILED) {
            boolean cas = exchange.type().equals("cas");
            long value = request.path(cas ? "to" : "value").asLong();
            Object argument = cas ? List.of(request.path("from").asLong(), value) : Long.valueOf(value);
            add(exchange, argument, null, exchange.isOk() ? exchange.end() : Operation.NEVER);
            if (exchange.isOk()) {
                lastWritten.put(request.path("key").asInt(), (int) value);
                unread.add(request.path("key").asInt());
            }
        }
    }

    private void add(RequestResponsePair exchange, @Nullable Object argument, @Nullable Object result, int end) {
        String key = "key " + exchange.request().path("key");
        operations.add(new Operation(exchange.client(), exchange.type(), key, argument, result, exchange.call(), end));
        lines.put(exchange.call(), exchange.line());
    }

    @Override
    public List<ObjectNode> finalReads(String node) {
        return unread.stream()
                .map(key -> MessageJson.of("read").put("key", key))
                .toList();
    }

    @Override
    public boolean seeFinal(RequestResponsePair read) {
        see(read);
        boolean answered = read.isOk() || read.got(ErrorCode.KEY_DOES_NOT_EXIST);
        if (answered) {
            unread.remove(read.request().path("key").asInt());
        }
        return answered;
    }

    @Override
    public RunVerdict check(SearchBudget budget) {
        operations.sort(Comparator.comparingInt(Operation::call));
        SequentialModel<?> register =
                Objects.requireNonNull(SequentialModel.byName().get("cas-register"));
        return switch (Linearizability.check(new History(operations), register, budget)) {
            case LinearizabilityResult.Linearizable _ ->
                operations.stream().anyMatch(it -> it.result() != null)
                        ? RunVerdict.valid(
                                "Every key was linearizable: one order of the requests explains all answers.")
                        : RunVerdict.unknown("No read returned a value. Raise --rate or --time-limit.");
            case LinearizabilityResult.Undecided _ ->
                RunVerdict.unknown("Too many requests overlap to try all their orders. Lower --concurrency or --rate.");
            case LinearizabilityResult.Violation(String reason, List<Operation> proof) ->
                new RunVerdict(
                        RunVerdict.Validity.INVALID,
                        reason.replaceFirst(", and nobody had written key \\d+ = null", ""),
                        proof.stream()
                                .map(it -> Objects.requireNonNull(lines.get(it.call())))
                                .toList());
        };
    }
}
