package onsite.labs.rules.transactions;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.rules.transactions.IsolationChecker.Transaction;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.RuleViolation;

/// Finds a cycle in the serialization graph of the committed transactions, which means that they aren't serializable
/// (Adya, "Weak Consistency", 1999).
///
/// @param committed in commit order; there was no cycle without the last one
record SerializationCycleFinder(List<Transaction> committed) {
    Optional<RuleViolation> shortest() {
        Transaction last = committed.getLast();
        var paths = new ArrayDeque<>(List.of(List.of(last)));
        var seen = new HashSet<>(Set.of(last.name));
        while (!paths.isEmpty()) {
            List<Transaction> path = paths.remove();
            if (reason(path.getLast(), last).isPresent()) {
                return told(path);
            }
            for (Transaction next : committed) {
                if (!seen.contains(next.name) && reason(path.getLast(), next).isPresent()) {
                    seen.add(next.name);
                    paths.add(Stream.concat(path.stream(), Stream.of(next)).toList());
                }
            }
        }
        return Optional.empty();
    }

    /// Describes the dependency that orders the first before the second, if there is one.
    private Optional<String> reason(Transaction first, Transaction second) {
        if (first.number == second.number) {
            return Optional.empty();
        }
        for (String key : first.reads.keySet()) {
            if (second.writes.containsKey(key) && second.number > first.snapshot) {
                return Optional.of(change(first, "misses", second, key));
            }
        }
        for (String key : first.writes.keySet()) {
            if (second.reads.containsKey(key) && sees(second, first, key)) {
                return Optional.of(change(second, "sees", first, key));
            }
            if (second.writes.containsKey(key) && first.number < second.number) {
                return Optional.of(change(second, "overwrites", first, key));
            }
        }
        return Optional.empty();
    }

    private boolean sees(Transaction reader, Transaction writer, String key) {
        return writer.number <= reader.snapshot
                && committed.subList(writer.number, reader.snapshot).stream()
                        .noneMatch(it -> it.writes.containsKey(key));
    }

    private static String change(Transaction who, String does, Transaction whose, String key) {
        return who.name + " " + does + " " + whose.name + "'s change to \"" + key + "\"";
    }

    private Optional<RuleViolation> told(List<Transaction> cycle) {
        List<String> reasons = IntStream.range(0, cycle.size())
                .mapToObj(i -> reason(cycle.get(i), cycle.get((i + 1) % cycle.size())))
                .map(Optional::orElseThrow)
                .toList();
        Stream<CompletedRequest> commits = cycle.stream().map(it -> it.end.orElseThrow());
        return RuleViolation.in(commits.sorted(Comparator.comparingInt(CompletedRequest::endPosition))
                        .toList())
                .because(
                        "%s commit, but no order explains it: %s, and %s.",
                        cycle.size() == 2 ? "Both" : "All " + cycle.size(),
                        String.join(", ", reasons.subList(0, reasons.size() - 1)),
                        reasons.getLast());
    }
}
