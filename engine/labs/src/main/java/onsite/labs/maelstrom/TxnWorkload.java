package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import onsite.linearizability.SearchBudget;

/// `txn-rw-register` and `txn-list-append`: transactions read and write a few keys, and never write a value twice.
///
/// Clients move on to new keys after every round, so each round can be checked on its own.
final class TxnWorkload implements Workload {
    private static final int REQUESTS_PER_ROUND = 40;

    /// Applies if a limit on writes ends the rounds. Checking a round takes cubic time.
    private static final int REQUESTS_PER_ROUND_MAX = 400;

    private final boolean lists;
    private final ConsistencyModel model;
    private final RunSettings.Keys keys;
    private final Random random;
    private final KeyRotation rotation;
    private final TxnFinalState finalState;
    private final Map<Integer, List<Transaction>> rounds = new TreeMap<>();

    private TxnWorkload(boolean lists, ConsistencyModel model, RunSettings.Keys keys, Random random) {
        this.lists = lists;
        this.model = model;
        this.keys = keys;
        this.random = random;
        this.rotation = new KeyRotation(
                keys, keys.writesMax().isPresent() ? REQUESTS_PER_ROUND_MAX : REQUESTS_PER_ROUND, random);
        this.finalState = new TxnFinalState(lists);
    }

    static TxnWorkload registers(ConsistencyModel model, RunSettings.Keys keys, Random random) {
        return new TxnWorkload(/* lists= */ false, model, keys, random);
    }

    static TxnWorkload lists(ConsistencyModel model, RunSettings.Keys keys, Random random) {
        return new TxnWorkload(/* lists= */ true, model, keys, random);
    }

    @Override
    public ObjectNode request(int client) {
        rotation.startRequest();
        ObjectNode request = MessageJson.of("txn");
        ArrayNode steps = request.putArray("txn");
        for (int left = 1 + random.nextInt(keys.txnLengthMax()); left > 0; left--) {
            int key = rotation.pick();
            if (random.nextBoolean() || rotation.isFull(key)) {
                steps.addArray().add("r").add(key).addNull();
            } else {
                steps.addArray().add(lists ? "append" : "w").add(key).add(rotation.write(key));
            }
        }
        return request;
    }

    @Override
    public void see(RequestResponsePair exchange) {
        Transaction transaction = Transaction.of(exchange, lists);
        round(exchange).add(transaction);
        if (transaction.isOk()) {
            finalState.committed(transaction);
        }
    }

    private List<Transaction> round(RequestResponsePair exchange) {
        int key = exchange.request().path("txn").path(0).path(1).asInt();
        return rounds.computeIfAbsent(key / keys.count(), _ -> new ArrayList<>());
    }

    @Override
    public boolean mayLag() {
        return model != ConsistencyModel.STRICT_SERIALIZABLE;
    }

    @Override
    public List<ObjectNode> finalReads(String node) {
        return finalState.keysToRead(node).stream()
                .collect(Collectors.groupingBy(key -> key / keys.count(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(round -> round.stream().gather(Gatherers.windowFixed(keys.txnLengthMax())))
                .map(TxnWorkload::read)
                .toList();
    }

    private static ObjectNode read(List<Integer> keys) {
        ObjectNode request = MessageJson.of("txn");
        ArrayNode steps = request.putArray("txn");
        keys.forEach(key -> steps.addArray().add("r").add(key).addNull());
        return request;
    }

    @Override
    public boolean seeFinal(RequestResponsePair read) {
        Transaction transaction = Transaction.of(read, lists);
        boolean changed = finalState.read(read.node(), transaction);
        if (changed) {
            round(read).add(transaction);
        }
        return changed;
    }

    @Override
    public RunVerdict check(SearchBudget budget) {
        Optional<RunVerdict> undecided = Optional.empty();
        for (List<Transaction> round : rounds.values()) {
            Optional<RunVerdict> found = lists
                    ? new ListAnomalyDetector(round, model).find()
                    : new AnomalyDetector(round, model).find(budget);
            if (found.filter(RunVerdict::isInvalid).isPresent()) {
                return found.get();
            }
            undecided = undecided.isPresent() ? undecided : found;
        }
        return undecided.or(this::tooLittle).orElseGet(this::valid);
    }

    /// Nodes that store or share nothing satisfy the weak models.
    private Optional<RunVerdict> tooLittle() {
        if (rounds.values().stream().noneMatch(round -> sharesWrites(round, /* acrossNodes= */ false))) {
            return Optional.of(
                    RunVerdict.unknown("No transaction read what another one wrote, so there's too little to check."));
        }
        boolean needsReplication = finalState.laggingNode().isPresent() || finalState.hasSeveralWriters();
        if (!needsReplication) {
            return Optional.empty();
        }
        if (rounds.values().stream().anyMatch(round -> sharesWrites(round, /* acrossNodes= */ true))) {
            return Optional.empty();
        }
        return Optional.of(RunVerdict.unknown(
                "No node ever returned another node's write, so there's too little to check. Replicate the writes."));
    }

    private static boolean sharesWrites(List<Transaction> round, boolean acrossNodes) {
        var writers = new HashMap<Transaction.Step, Transaction>();
        round.forEach(
                each -> each.steps().stream().filter(Transaction.Step::write).forEach(it -> writers.put(it, each)));
        return round.stream()
                .anyMatch(reader -> reader.steps().stream()
                        .flatMap(Transaction.Step::observed)
                        .map(write -> writers.getOrDefault(write, reader))
                        .anyMatch(writer ->
                                acrossNodes ? !writer.node().equals(reader.node()) : writer.call() != reader.call()));
    }

    private RunVerdict valid() {
        String sentence = switch (model) {
            case READ_UNCOMMITTED -> "The answers show no dirty write (G0).";
            case READ_COMMITTED -> "The answers show no dirty write (G0) and no dirty read (G1a, G1b, G1c).";
            case SERIALIZABLE -> "One order of the transactions explains all answers.";
            case STRICT_SERIALIZABLE ->
                "One order of the transactions explains all answers, and agrees with real time.";
        };
        return RunVerdict.valid(sentence
                + finalState
                        .laggingNode()
                        .map(" %s never caught up with the other nodes, which this model allows."::formatted)
                        .orElse(""));
    }

    @Override
    public Optional<RunVerdict> lostWrite() {
        return finalState.lostWrite();
    }
}
