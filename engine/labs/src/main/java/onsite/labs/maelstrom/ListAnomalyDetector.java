package onsite.labs.maelstrom;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Finds isolation anomalies in transactions that append to shared lists. A read shows the order of all appends before
/// it, so no search is needed: the transactions are serializable exactly if their dependencies have no cycle. See
/// Kingsbury and Alvaro, "Elle" (2020), §3.
final class ListAnomalyDetector {
    private final List<Transaction> all;
    private final ConsistencyModel model;
    private final Map<Transaction.Step, Transaction> writers = new HashMap<>();
    private final Map<Integer, List<Transaction.Step>> appendsByKey = new HashMap<>();
    private final Map<Integer, List<Read>> readsByKey = new TreeMap<>();
    private final List<Read> reads = new ArrayList<>();

    /// @param index its position in the transaction
    private record Read(Transaction reader, int index) {
        Transaction.Step step() {
            return reader.steps().get(index);
        }

        List<Long> list() {
            return step().list();
        }

        RunVerdict wrong(String why, Transaction other) {
            return RunVerdict.invalid(
                    "%s read %s%s.".formatted(reader.name(), step(), why), other.line(), reader.line());
        }
    }

    ListAnomalyDetector(List<Transaction> transactions, ConsistencyModel model) {
        this.all = transactions.stream()
                .sorted(Comparator.comparingInt(Transaction::call))
                .toList();
        this.model = model;
        for (Transaction each : all) {
            for (int i = 0; i < each.steps().size(); i++) {
                Transaction.Step step = each.steps().get(i);
                if (step.write()) {
                    writers.put(step, each);
                    appendsByKey
                            .computeIfAbsent(step.key(), _ -> new ArrayList<>())
                            .add(step);
                } else {
                    reads.add(new Read(each, i));
                    readsByKey
                            .computeIfAbsent(step.key(), _ -> new ArrayList<>())
                            .add(reads.getLast());
                }
            }
        }
    }

    /// Empty if the transactions are valid.
    Optional<RunVerdict> find() {
        return reads.stream()
                .flatMap(read -> badRead(read).stream())
                .findFirst()
                .or(this::firstOrderConflict)
                .or(this::cycle);
    }

    private Optional<RunVerdict> firstOrderConflict() {
        if (!model.includes(ConsistencyModel.READ_COMMITTED)) {
            return Optional.empty();
        }
        return readsByKey.values().stream()
                .flatMap(each -> conflictingOrders(each).stream())
                .findFirst();
    }

    private Optional<RunVerdict> badRead(Read read) {
        Transaction reader = read.reader();
        var byWriter = new LinkedHashMap<Transaction, List<Long>>(Map.of(reader, new ArrayList<>()));
        for (long element : read.list()) {
            Transaction writer = writers.get(Transaction.Step.write(read.step().key(), element));
            if (writer == null || writer.call() > reader.end()) {
                return Optional.of(read.wrong(" although nobody had appended " + element, reader));
            }
            byWriter.computeIfAbsent(writer, _ -> new ArrayList<>()).add(element);
        }
        return byWriter.entrySet().stream()
                .flatMap(
                        it -> fault(read, it.getKey(), it.getValue()).map(why -> read.wrong(why, it.getKey())).stream())
                .findFirst();
    }

    /// @param seen the writer's elements in the read
    private Optional<String> fault(Read read, Transaction writer, List<Long> seen) {
        boolean own = writer.call() == read.reader().call();
        List<Long> appended = writer.steps().stream()
                .limit(own ? read.index() : Long.MAX_VALUE)
                .filter(it -> it.write() && it.key() == read.step().key())
                .map(Transaction.Step::value)
                .toList();
        if (own) {
            if (seen.equals(appended)) {
                return Optional.empty();
            }
            return Optional.of(" although its own appends so far were " + appended);
        }
        if (!startsWith(appended, seen)) {
            return Optional.of(" although one transaction had appended %s, in that order".formatted(appended));
        }
        if (!model.includes(ConsistencyModel.READ_COMMITTED)) {
            return Optional.empty();
        }
        if (writer.outcome() == RequestResponsePair.Outcome.FAILED) {
            return Optional.of(", with %d from a transaction that aborted (G1a)".formatted(seen.getFirst()));
        }
        if (seen.equals(appended)) {
            return Optional.empty();
        }
        return Optional.of(", with only part of another transaction's appends %s (G1b)".formatted(appended));
    }

    private static boolean startsWith(List<Long> list, List<Long> prefix) {
        return prefix.size() <= list.size() && list.subList(0, prefix.size()).equals(prefix);
    }

    private static Read longest(List<Read> reads) {
        return reads.stream()
                .max(Comparator.comparingInt(it -> it.list().size()))
                .orElseThrow();
    }

    /// Committed lists only grow, so every read of a key is a prefix of the longest one.
    private static Optional<RunVerdict> conflictingOrders(List<Read> reads) {
        Read longest = longest(reads);
        return reads.stream()
                .filter(it -> !startsWith(longest.list(), it.list()))
                .findFirst()
                .map(it -> it.wrong(
                        ", but another read returned %s, and neither list starts with the other"
                                .formatted(MessageJson.shown(longest.list())),
                        longest.reader()));
    }

    private List<Transaction> writersOf(Read read) {
        return read.list().stream()
                .map(element -> writer(Transaction.Step.write(read.step().key(), element)))
                .toList();
    }

    private Transaction writer(Transaction.Step append) {
        return Objects.requireNonNull(writers.get(append));
    }

    /// A transaction with an unknown outcome has committed if somebody read from it, unless reads may be dirty.
    private List<Transaction> committed() {
        Set<Integer> observed = new HashSet<>();
        if (model.includes(ConsistencyModel.READ_COMMITTED)) {
            reads.forEach(read -> writersOf(read).forEach(writer -> observed.add(writer.call())));
        }
        return all.stream()
                .filter(it -> it.isOk() || observed.contains(it.call()))
                .toList();
    }

    /// Adds one kind of edge after the other, so that a cycle gets the name of the weakest model that forbids it.
    private Optional<RunVerdict> cycle() {
        var graph = new DependencyGraph(committed());
        for (List<Read> each : readsByKey.values()) {
            if (conflictingOrders(each).isEmpty()) {
                List<Transaction> order = writersOf(longest(each));
                IntStream.range(1, order.size()).forEach(i -> graph.add(order.get(i - 1), order.get(i)));
            }
        }
        Optional<RunVerdict> found = graph.cycle("each appended right after the one before it (G0)");
        if (found.isEmpty() && model.includes(ConsistencyModel.READ_COMMITTED)) {
            reads.forEach(read -> writersOf(read).forEach(writer -> graph.add(writer, read.reader())));
            found = graph.cycle("each read from the one before it, or appended right after it (G1c)");
        }
        if (found.isEmpty() && model.includes(ConsistencyModel.SERIALIZABLE)) {
            reads.forEach(read -> missedBy(read).forEach(writer -> graph.add(read.reader(), writer)));
            found = graph.cycle("each must come before the next, because it missed that one's append,"
                    + " or that one read or followed its append (G2)");
        }
        if (found.isEmpty() && model.includes(ConsistencyModel.STRICT_SERIALIZABLE)) {
            graph.addAll(Transaction::precedes);
            found = graph.cycle(AnomalyDetector.REAL_TIME_CYCLE);
        }
        return found;
    }

    private List<Transaction> missedBy(Read read) {
        Set<Long> seen = Set.copyOf(read.list());
        return appendsByKey.getOrDefault(read.step().key(), List.of()).stream()
                .filter(append -> !seen.contains(append.value()))
                .map(this::writer)
                .toList();
    }
}
