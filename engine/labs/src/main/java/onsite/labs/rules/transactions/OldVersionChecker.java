package onsite.labs.rules.transactions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.labs.rules.transactions.IsolationChecker.Transaction;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks garbage collection of old versions, by searching the server's fields and files for values that no transaction
/// can read anymore.
final class OldVersionChecker {
    /// Milliseconds: one second, plus slack for a timer that runs once a second.
    static final int GRACE = 1_050;

    /// @param since when it became obsolete
    /// @param how the reason, such as `T2 overwrote it`
    private record Dead(String value, int since, String how) {}

    private OldVersionChecker() {}

    static Optional<RuleViolation> kept(SimulatedRun run, List<Transaction> all) {
        var memory = new TreeMap<Integer, String>();
        run.snapshots().forEach(each -> memory.put(each.at(), each.fields()));
        String files = String.join("\n", run.files("n1").values());
        Map<String, Long> written = all.stream()
                .flatMap(it -> it.values.stream())
                .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
        Stream<Dead> unique =
                all.stream().flatMap(each -> dead(each, all)).filter(it -> written.getOrDefault(it.value, 0L) == 1);
        // A burst's calls leave no snapshots, so only a later one proves that a value was still there.
        boolean gaps = all.stream().anyMatch(it -> IsolationStoryGenerator.isBulk(it.name));
        var found = new HashMap<String, Set<String>>();
        return RuleViolation.earliest(unique.map(dead -> {
            int due = unneeded(dead.since, all) + GRACE;
            Map.Entry<Integer, String> then = gaps ? memory.ceilingEntry(due) : memory.floorEntry(due);
            if (due > run.now()
                    || then == null
                    || !found.computeIfAbsent(
                                    then.getValue(),
                                    it -> values(it + "\n" + files).collect(Collectors.toSet()))
                            .contains(dead.value)) {
                return Optional.empty();
            }
            return RuleViolation.at(due)
                    .because(
                            "n1 still keeps %s, although %s and nobody has needed it for a second.",
                            JsonValues.text(dead.value), dead.how);
        }));
    }

    static double most(SimulatedRun run) {
        return run.snapshots().stream()
                .mapToInt(each -> (int) values(each.fields()).distinct().count())
                .max()
                .orElse(0);
    }

    private static Stream<String> values(String text) {
        return IsolationStoryGenerator.VALUE.matcher(text).results().map(MatchResult::group);
    }

    private static Stream<Dead> dead(Transaction own, List<Transaction> all) {
        var dead = new ArrayList<Dead>();
        String how = own.name
                + (own.number > 0 ? " overwrote it" : own.end.isPresent() ? " didn't commit it" : " has timed out");
        Set<String> committed = own.number == 0 ? Set.of() : Set.copyOf(own.writes.values());
        own.values.stream()
                .filter(value -> !committed.contains(value))
                .forEach(value -> dead.add(new Dead(value, end(own), how)));
        own.writes.forEach((key, value) -> all.stream()
                .filter(it -> own.number > 0 && it.number > own.number)
                .filter(it -> it.writes.containsKey(key))
                .min(Comparator.comparingInt(it -> it.number))
                .ifPresent(next -> dead.add(new Dead(value, end(next), next.name + " overwrote it"))));
        return dead.stream();
    }

    /// Returns when all transactions that were open at this time have ended.
    private static int unneeded(int time, List<Transaction> all) {
        return all.stream()
                .filter(it -> it.begin.start() <= time)
                .mapToInt(OldVersionChecker::end)
                .reduce(time, Math::max);
    }

    private static int end(Transaction transaction) {
        return transaction.end.map(CompletedRequest::end).orElse(transaction.begin.end() + IsolationRules.LIFETIME);
    }
}
