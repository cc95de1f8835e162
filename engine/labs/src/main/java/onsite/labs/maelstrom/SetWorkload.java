package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import onsite.linearizability.SearchBudget;

/// `broadcast` and `g-set`: in the end, every node has every acknowledged value. Earlier reads may
/// lack values, but no read may have one that nobody added.
final class SetWorkload implements Workload {
    private final Names names;
    private final Optional<ObjectNode> setup;
    private final Random random;
    private final Map<Integer, Addition> additions = new HashMap<>();
    private final BitSet acknowledged = new BitSet();
    private final BitSet everRead = new BitSet();
    private final List<Sighting> sightings = new ArrayList<>();
    private final Map<Integer, Long> staleNanos = new HashMap<>();
    private final Map<String, RequestResponsePair> finalReads = new TreeMap<>();
    private int next;

    /// The message and field names, which are all that differs between the two workloads.
    private record Names(String add, String value, String values) {}

    private record Addition(RequestResponsePair.Outcome outcome, long endNanos, String line) {}

    /// A read that was the first to return a value.
    private record Sighting(int value, String node, String line) {}

    private SetWorkload(Names names, Optional<ObjectNode> setup, Random random) {
        this.names = names;
        this.setup = setup;
        this.random = random;
    }

    static SetWorkload broadcast(Map<String, List<String>> neighbors, Random random) {
        ObjectNode topology = MessageJson.of("topology").set("topology", MessageJson.tree(neighbors));
        return new SetWorkload(new Names("broadcast", "message", "messages"), Optional.of(topology), random);
    }

    static SetWorkload growOnly(Random random) {
        return new SetWorkload(new Names("add", "element", "value"), Optional.empty(), random);
    }

    @Override
    public Optional<ObjectNode> setup() {
        return setup;
    }

    @Override
    public ObjectNode request(int client) {
        return next == 0 || random.nextBoolean()
                ? MessageJson.of(names.add()).put(names.value(), next++)
                : MessageJson.of("read");
    }

    @Override
    public void see(RequestResponsePair exchange) {
        if (exchange.type().equals(names.add())) {
            int value = exchange.request().path(names.value()).asInt();
            additions.put(value, new Addition(exchange.outcome(), exchange.endNanos(), exchange.line()));
            if (exchange.isOk()) {
                acknowledged.set(value);
                staleNanos.put(value, 0L);
            }
        } else if (exchange.isOk()) {
            missing(exchange).stream()
                    .forEach(value -> staleNanos.merge(
                            value, exchange.startNanos() - addition(value).endNanos(), Math::max));
        }
    }

    /// Records what a read returned, and returns the acknowledged values that it lacks.
    private BitSet missing(RequestResponsePair read) {
        var missing = (BitSet) acknowledged.clone();
        String line = "";
        for (JsonNode element : read.list(read.field(names.values()))) {
            if (!MessageJson.isInteger(element) || element.asLong() < 0 || element.asLong() >= next) {
                throw read.wrong(
                        "%s returned %s, which no client had sent.".formatted(read.node(), MessageJson.shown(element)));
            }
            int value = element.asInt();
            missing.clear(value);
            if (!everRead.get(value)) {
                everRead.set(value);
                line = line.isEmpty() ? read.line() : line;
                sightings.add(new Sighting(value, read.node(), line));
            }
        }
        return missing;
    }

    private Addition addition(int value) {
        return Objects.requireNonNull(additions.get(value));
    }

    @Override
    public boolean mayLag() {
        return true;
    }

    @Override
    public List<ObjectNode> finalReads(String node) {
        return finalReads.containsKey(node) ? List.of() : List.of(MessageJson.of("read"));
    }

    @Override
    public boolean seeFinal(RequestResponsePair read) {
        if (read.isOk()) {
            finalReads.put(read.node(), read);
        }
        return read.isOk();
    }

    @Override
    public RunVerdict check(SearchBudget budget) {
        for (RequestResponsePair read : finalReads.values()) {
            BitSet lost = missing(read);
            if (!lost.isEmpty()) {
                int value = lost.nextSetBit(0);
                String more = lost.cardinality() == 1 ? "" : " and %d more".formatted(lost.cardinality() - 1);
                return RunVerdict.invalid(
                        "%s's final read lacks the acknowledged %s %d%s."
                                .formatted(read.node(), names.value(), value, more),
                        addition(value).line(),
                        read.line());
            }
        }
        for (Sighting seen : sightings) {
            Addition added = addition(seen.value());
            if (added.outcome() == RequestResponsePair.Outcome.FAILED) {
                return RunVerdict.invalid(
                        "%s returned %d, although a definite error had promised that it wasn't added."
                                .formatted(seen.node(), seen.value()),
                        added.line(),
                        seen.line());
            }
        }
        return RunVerdict.valid("In the end, every node had every acknowledged %s.".formatted(names.value()));
    }

    @Override
    public Optional<RunReport.Latencies> propagation() {
        return RunReport.Latencies.of(staleNanos.values());
    }
}
