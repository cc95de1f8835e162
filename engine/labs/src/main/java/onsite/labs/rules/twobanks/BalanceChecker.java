package onsite.labs.rules.twobanks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.linearizability.Operation;
import onsite.linearizability.SequentialModel;

/// Checks that each transfer between two banks is atomic.
final class BalanceChecker {
    static final String METHOD = "balance";
    static final long AT_FIRST = 100;

    /// The operation name for a refused transfer that only insufficient funds could justify.
    private static final String BOUNCE = "bounce";

    /// The sequential model. Its state is the balance of each bank that a transfer has changed.
    private record Accounts() implements SequentialModel<Map<String, Long>> {
        @Override
        public Map<String, Long> start() {
            return Map.of();
        }

        @Override
        public Optional<Map<String, Long>> step(Map<String, Long> state, Operation operation) {
            if (!(operation.argument() instanceof Transfer transfer)) {
                long balance = state.getOrDefault(String.valueOf(operation.argument()), AT_FIRST);
                return operation.mayReturn(balance) ? Optional.of(state) : Optional.empty();
            }
            boolean covered = state.getOrDefault(transfer.source(), AT_FIRST) >= transfer.amount();
            if (operation.function().equals(BOUNCE)) {
                return covered ? Optional.empty() : Optional.of(state);
            }
            var after = new HashMap<>(state);
            for (String bank : transfer.banks()) {
                after.put(bank, state.getOrDefault(bank, AT_FIRST) + transfer.change(bank));
            }
            return covered ? Optional.of(after) : Optional.empty();
        }

        @Override
        public boolean onlyReads(Operation operation) {
            return !operation.function().equals(Transfer.METHOD);
        }
    }

    private BalanceChecker() {}

    /// Finds the first balance that's wrong on its own, regardless of other reads.
    static Optional<RuleViolation> impossible(SimulatedRun run) {
        List<CompletedRequest> transfers = run.answers(Transfer.METHOD);
        return RuleViolation.first(
                run.answers(it -> it.is(METHOD) && it.isOk()),
                read -> impossible(read, transfers)
                        .flatMap(it -> RuleViolation.in(read).because(it)));
    }

    private static Optional<String> impossible(CompletedRequest read, List<CompletedRequest> transfers) {
        String bank = read.server();
        if (!(read.result() instanceof Long balance)) {
            return Optional.of("%s returns %s as its balance.".formatted(bank, read.resultText()));
        }
        if (balance < 0) {
            return Optional.of("%s is overdrawn: its balance is %d.".formatted(bank, balance));
        }
        List<CompletedRequest> earlier = transfers.stream()
                .filter(it -> !read.before(it) && Transfer.of(it.request()).change(bank) != 0)
                .toList();
        SortedSet<Long> possible = possible(read, earlier);
        if (possible.contains(balance)) {
            return Optional.empty();
        }
        for (CompletedRequest each : earlier) {
            Transfer transfer = Transfer.of(each.request());
            // With two equal amounts, the other transfer may have happened twice instead.
            boolean unique = earlier.stream()
                            .filter(it -> Transfer.of(it.request()).amount() == transfer.amount())
                            .count()
                    == 1;
            if (each.isRefused() && unique && possible.contains(balance - transfer.change(bank))) {
                return Optional.of("%s refuses the transfer of %d, but it shows in the balance of %s."
                        .formatted(each.server(), transfer.amount(), bank));
            }
        }
        List<String> right = possible.tailSet(0L).stream().map(String::valueOf).toList();
        String reason = right.isEmpty() || right.size() > 3
                ? "which the transfers don't add up to"
                : "but it has to be " + String.join(" or ", right);
        return Optional.of("%s returns a balance of %d, %s.".formatted(bank, balance, reason));
    }

    /// Returns the possible balances: every transfer confirmed before the read, plus any subset of the uncertain
    /// ones.
    private static SortedSet<Long> possible(CompletedRequest read, List<CompletedRequest> transfers) {
        var possible = new TreeSet<>(List.of(AT_FIRST));
        for (CompletedRequest each : transfers) {
            if (!each.isRefused()) {
                long change = Transfer.of(each.request()).change(read.server());
                List<Long> changed = possible.stream().map(it -> it + change).toList();
                if (each.before(read)) {
                    possible.clear();
                }
                possible.addAll(changed);
            }
        }
        return possible;
    }

    /// Checks that transfers and balance reads are linearizable.
    ///
    /// @param hasNoExcuse whether only insufficient funds could justify refusing this transfer
    static Optional<RuleViolation> outOfOrder(SimulatedRun run, Predicate<CompletedRequest> hasNoExcuse) {
        var operations = new ArrayList<Operation>();
        for (CompletedRequest each : run.answers()) {
            if (each.is(METHOD) && each.isOk()) {
                operations.add(operation(each, METHOD, each.server()));
            } else if (each.is(Transfer.METHOD) && (!each.isRefused() || hasNoExcuse.test(each))) {
                String function = each.isRefused() ? BOUNCE : Transfer.METHOD;
                operations.add(operation(each, function, Transfer.of(each.request())));
            }
        }
        Comparator<CompletedRequest> byEnd = Comparator.comparingInt(CompletedRequest::endPosition);
        return ConsistencyChecks.counterexample(run, run.answers(), new Accounts(), operations)
                .flatMap(proof ->
                        explained(proof.answers().stream().sorted(byEnd).toList()));
    }

    private static Operation operation(CompletedRequest answer, String function, Object argument) {
        return new Operation(
                answer.client(),
                function,
                "",
                argument,
                answer.is(METHOD) ? answer.result() : null,
                answer.startPosition(),
                answer.isUnknown() ? Operation.NEVER : answer.endPosition());
    }

    /// @param proof a minimal counterexample, in which every read and refusal is needed
    private static Optional<RuleViolation> explained(List<CompletedRequest> proof) {
        Optional<CompletedRequest> bounced =
                proof.stream().filter(CompletedRequest::isRefused).findFirst();
        if (bounced.isPresent()) {
            Transfer transfer = Transfer.of(bounced.get().request());
            return RuleViolation.in(bounced.get())
                    .because(
                            "%s has enough money and nothing is in the way, but %s refuses the transfer of %d.",
                            transfer.source(), bounced.get().server(), transfer.amount());
        }
        List<CompletedRequest> reads =
                proof.stream().filter(it -> it.is(METHOD)).toList();
        if (reads.isEmpty()) {
            return RuleViolation.in(
                            proof.stream().filter(CompletedRequest::isOk).toList())
                    .because("Your banks confirm a transfer although the source doesn't have the money.");
        }
        if (reads.size() == 2 && proof.size() == 3) {
            CompletedRequest transfer = proof.stream()
                    .filter(it -> it.is(Transfer.METHOD))
                    .findAny()
                    .orElseThrow();
            return RuleViolation.in(reads)
                    .because(
                            "%s shows the transfer of %d, but afterward, %s has its old balance.",
                            reads.getFirst().server(),
                            Transfer.of(transfer.request()).amount(),
                            reads.getLast().server());
        }
        List<String> seen =
                reads.stream().map(it -> it.result() + " at " + it.server()).toList();
        return RuleViolation.in(reads)
                .because("No order of the transfers explains a balance of %s.", String.join(" and ", seen));
    }
}
