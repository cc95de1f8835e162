package onsite.labs.maelstrom;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import onsite.linearizability.LinearizabilityResult;
import onsite.linearizability.Operation;
import onsite.linearizability.SearchBudget;

/// Finds isolation anomalies that a consistency model forbids, in transactions that share registers. The names come
/// from Adya, "Weak Consistency" (1999). Every dependency edge here holds in all orders that could explain the
/// responses, so a cycle is a proof.
final class AnomalyDetector {
    static final String REAL_TIME_CYCLE =
            "each must come before the next, by real time or by what they read, as after a stale read";

    private static final RunVerdict UNDECIDED = RunVerdict.unknown(
            "Onsite found no anomaly, but there are too many orders of the transactions to try them all.");

    private final List<Transaction> all;
    private final ConsistencyModel model;
    private final Map<Transaction.Step, Transaction> writers = new HashMap<>();

    AnomalyDetector(List<Transaction> transactions, ConsistencyModel model) {
        this.all = transactions.stream()
                .sorted(Comparator.comparingInt(Transaction::call))
                .toList();
        this.model = model;
        all.forEach(
                each -> each.steps().stream().filter(Transaction.Step::write).forEach(step -> writers.put(step, each)));
    }

    /// Empty if the transactions are valid.
    Optional<RunVerdict> find(SearchBudget budget) {
        Optional<RunVerdict> found = all.stream()
                .flatMap(each -> IntStream.range(0, each.steps().size()).mapToObj(i -> badRead(each, i)))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> cycle(AnomalyDetector::overwrites, "each overwrote a value from the one before it (G0)"));
        if (model.includes(ConsistencyModel.READ_COMMITTED)) {
            found = found.or(() -> cycle(AnomalyDetector::readsFrom, "each read a value from the one before it (G1c)"));
        }
        return model.includes(ConsistencyModel.SERIALIZABLE) ? found.or(() -> unserializable(budget)) : found;
    }

    private Optional<RunVerdict> badRead(Transaction reader, int index) {
        Transaction.Step read = reader.steps().get(index);
        long own = reader.written(read.key(), index);
        if (read.write() || read.value() == own) {
            return Optional.empty();
        }
        Transaction writer = writers.get(read.source());
        boolean foreign = writer != null && writer.call() != reader.call();
        if (own != Transaction.NOTHING && (!foreign || model.includes(ConsistencyModel.SERIALIZABLE))) {
            return wrong(reader, read, "after it had written " + own, reader);
        }
        if (writer == null || writer.call() > reader.end()) {
            return wrong(reader, read, "although nobody had written that", reader);
        }
        if (!foreign) {
            return wrong(reader, read, "before it wrote that", reader);
        }
        if (!model.includes(ConsistencyModel.READ_COMMITTED)) {
            return Optional.empty();
        }
        if (writer.outcome() == RequestResponsePair.Outcome.FAILED) {
            return wrong(reader, read, "from a transaction that aborted (G1a)", writer);
        }
        return writer.written(read.key()) == read.value()
                ? Optional.empty()
                : wrong(reader, read, "from a transaction that went on to overwrite it (G1b)", writer);
    }

    private static Optional<RunVerdict> wrong(
            Transaction reader, Transaction.Step read, String why, Transaction writer) {
        return Optional.of(
                RunVerdict.invalid("%s read %s %s.".formatted(reader.name(), read, why), writer.line(), reader.line()));
    }

    private static boolean readsFrom(Transaction writer, Transaction reader) {
        for (Transaction.Step step : reader.steps()) {
            if (!step.write() && step.value() != Transaction.NOTHING && writer.written(step.key()) == step.value()) {
                return true;
            }
        }
        return false;
    }

    /// A register forgets the order of its writes, so only a read before the write reveals it.
    private static boolean overwrites(Transaction first, Transaction second) {
        return readsFrom(first, second)
                && second.externalReads().stream()
                        .anyMatch(read -> read.value() != Transaction.NOTHING
                                && first.written(read.key()) == read.value()
                                && second.written(read.key()) != Transaction.NOTHING);
    }

    /// Whether the reader saw a value that's older than what the writer wrote.
    private boolean misses(Transaction reader, Transaction writer, boolean realTime) {
        return writer.isOk()
                && reader.externalReads().stream().anyMatch(read -> {
                    Transaction source = writers.get(read.source());
                    return writer.written(read.key()) != Transaction.NOTHING
                            && (source == null
                                    || writer.externalReads().contains(read)
                                    || (realTime && source.precedes(writer)));
                });
    }

    /// Checks strict serializability first: real time makes the search fast, and success satisfies both models.
    /// Cycles come next, because they make the shortest proofs.
    private Optional<RunVerdict> unserializable(SearchBudget budget) {
        LinearizabilityResult strict = SerializabilityModel.search(all, true, budget);
        if (strict instanceof LinearizabilityResult.Linearizable) {
            return Optional.empty();
        }
        Optional<RunVerdict> found = cycle(
                (first, second) -> readsFrom(first, second) || misses(first, second, false),
                "each must come before the next, because it missed that one's write or that one read its write (G2)");
        if (model == ConsistencyModel.SERIALIZABLE) {
            return found.or(() -> conclusion(SerializabilityModel.search(all, false, budget)));
        }
        return found.or(() -> cycle(
                        (first, second) ->
                                first.precedes(second) || readsFrom(first, second) || misses(first, second, true),
                        REAL_TIME_CYCLE))
                .or(() -> conclusion(strict));
    }

    private static Optional<RunVerdict> conclusion(LinearizabilityResult result) {
        return switch (result) {
            case LinearizabilityResult.Linearizable _ -> Optional.empty();
            case LinearizabilityResult.Undecided _ -> Optional.of(UNDECIDED);
            case LinearizabilityResult.Violation(String reason, List<Operation> proof) ->
                Optional.of(new RunVerdict(
                        RunVerdict.Validity.INVALID,
                        reason,
                        proof.stream()
                                .map(it -> SerializabilityModel.transaction(it).line())
                                .toList()));
        };
    }

    /// @param edge whether the first transaction must come before the second one
    private Optional<RunVerdict> cycle(BiPredicate<Transaction, Transaction> edge, String meaning) {
        var graph = new DependencyGraph(all);
        graph.addAll(edge);
        return graph.cycle(meaning);
    }
}
