package onsite.labs.maelstrom;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.linearizability.History;
import onsite.linearizability.Linearizability;
import onsite.linearizability.LinearizabilityResult;
import onsite.linearizability.Operation;
import onsite.linearizability.SearchBudget;
import onsite.linearizability.SequentialModel;

/// Models the keys of one round as a single object whose operations are transactions. Strict serializability is
/// linearizability of that object. Serializability is the same if all transactions count as concurrent.
final class SerializabilityModel implements SequentialModel<List<Long>> {
    /// The index of each key's value in the state.
    private final Map<Integer, Integer> slots = new HashMap<>();

    private SerializabilityModel(List<Transaction> transactions) {
        transactions.forEach(each -> each.steps().forEach(step -> slots.putIfAbsent(step.key(), slots.size())));
    }

    /// @param transactions in the order in which they started
    static LinearizabilityResult search(List<Transaction> transactions, boolean realTime, SearchBudget budget) {
        if (budget.expired().getAsBoolean()) {
            return new LinearizabilityResult.Undecided();
        }
        Set<Transaction.Step> read = transactions.stream()
                .flatMap(it -> it.steps().stream())
                .filter(step -> !step.write())
                .map(Transaction.Step::source)
                .collect(Collectors.toSet());
        int shift = realTime ? 0 : transactions.getLast().call();
        var operations = new ArrayList<Operation>();
        for (Transaction each : transactions) {
            // An indefinite transaction whose writes nobody read can be treated as aborted.
            if (each.isOk()
                    || (each.outcome() == RequestResponsePair.Outcome.INDEFINITE
                            && each.steps().stream().anyMatch(read::contains))) {
                operations.add(new Operation(
                        operations.size(),
                        "txn",
                        "",
                        each,
                        null,
                        each.call(),
                        each.isOk() ? each.end() + shift : Operation.NEVER));
            }
        }
        return Linearizability.check(new History(operations), new SerializabilityModel(transactions), budget);
    }

    static Transaction transaction(Operation operation) {
        return (Transaction) Objects.requireNonNull(operation.argument());
    }

    @Override
    public List<Long> start() {
        return Collections.nCopies(slots.size(), Transaction.NOTHING);
    }

    @Override
    public Optional<List<Long>> step(List<Long> state, Operation operation) {
        var values = new ArrayList<>(state);
        for (Transaction.Step step : transaction(operation).steps()) {
            int slot = Objects.requireNonNull(slots.get(step.key()));
            if (step.write()) {
                values.set(slot, step.value());
            } else if (operation.finished() && values.get(slot) != step.value()) {
                return Optional.empty();
            }
        }
        return Optional.of(List.copyOf(values));
    }

    @Override
    public boolean onlyReads(Operation operation) {
        return transaction(operation).steps().stream().noneMatch(Transaction.Step::write);
    }

    @Override
    public Optional<String> reason(List<Operation> all, List<Operation> proof, Operation last) {
        String reads = transaction(last).externalReads().stream()
                .map(Object::toString)
                .distinct()
                .collect(Collectors.joining(" and "));
        return Optional.of("%s read %s, which no order of the transactions explains."
                .formatted(transaction(last).name(), reads));
    }
}
