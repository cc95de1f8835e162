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
import onsite.linearizability.SearchBudget;

/// `txn-rw-register`: transactions read and write a few keys, and never write a value twice.
///
/// Clients move on to new keys after every round, so each round can be checked on its own.
final class TxnWorkload implements Workload {
    static final int KEYS = 4;

    private static final int REQUESTS_PER_ROUND = 40;
    private static final int STEPS_MAX = 4;

    private final ConsistencyModel model;
    private final Random random;
    private final Map<Integer, Integer> writes = new HashMap<>();
    private final Map<Integer, List<Transaction>> rounds = new TreeMap<>();
    private int sent;
    private boolean readAny;

    TxnWorkload(ConsistencyModel model, Random random) {
        this.model = model;
        this.random = random;
    }

    @Override
    public ObjectNode request(int client) {
        int firstKey = sent++ / REQUESTS_PER_ROUND * KEYS;
        ObjectNode request = MessageJson.of("txn");
        ArrayNode steps = request.putArray("txn");
        for (int left = 1 + random.nextInt(STEPS_MAX); left > 0; left--) {
            int key = firstKey + random.nextInt(KEYS);
            if (random.nextBoolean()) {
                steps.addArray().add("r").add(key).addNull();
            } else {
                steps.addArray().add("w").add(key).add(writes.merge(key, 1, Integer::sum));
            }
        }
        return request;
    }

    @Override
    public void see(RequestResponsePair exchange) {
        Transaction transaction = Transaction.of(exchange);
        int round = exchange.request().path("txn").path(0).path(1).asInt() / KEYS;
        rounds.computeIfAbsent(round, _ -> new ArrayList<>()).add(transaction);
        readAny |= transaction.externalReads().stream().anyMatch(it -> it.value() != Transaction.NOTHING);
    }

    @Override
    public RunVerdict check(List<RequestResponsePair> finalReads, SearchBudget budget) {
        Optional<RunVerdict> undecided = Optional.empty();
        for (List<Transaction> round : rounds.values()) {
            Optional<RunVerdict> found = new AnomalyDetector(round, model).find(budget);
            if (found.filter(RunVerdict::isInvalid).isPresent()) {
                return found.get();
            }
            undecided = undecided.isPresent() ? undecided : found;
        }
        if (undecided.isEmpty() && !readAny) {
            return RunVerdict.unknown("No transaction read what another one wrote, so there's too little to check.");
        }
        return undecided.orElseGet(() -> RunVerdict.valid(
                switch (model) {
                    case READ_UNCOMMITTED -> "The answers show no dirty write (G0).";
                    case READ_COMMITTED -> "The answers show no dirty write (G0) and no dirty read (G1a, G1b, G1c).";
                    case SERIALIZABLE -> "One order of the transactions explains all answers.";
                    case STRICT_SERIALIZABLE ->
                        "One order of the transactions explains all answers, and agrees with real time.";
                }));
    }
}
