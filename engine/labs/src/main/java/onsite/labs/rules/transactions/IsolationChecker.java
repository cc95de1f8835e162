package onsite.labs.rules.transactions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import org.jspecify.annotations.Nullable;

/// Replays a run's transactions, and checks what each reads and whether it may commit.
final class IsolationChecker {
    /// A transaction. Its `snapshot` is the number of commits before it began.
    static final class Transaction {
        final String name;
        final CompletedRequest begin;
        final int snapshot;

        /// The keys that it read from its snapshot, and the first request for each.
        final Map<String, CompletedRequest> reads = new LinkedHashMap<>();

        final Map<String, String> writes = new LinkedHashMap<>();

        /// All values that it wrote, including those it overwrote itself.
        final List<String> values = new ArrayList<>();

        Optional<CompletedRequest> end = Optional.empty();

        /// Its position in commit order, from 1; 0 unless it has committed.
        int number;

        Transaction(CompletedRequest begin, int snapshot) {
            this.name = IsolationRules.transaction(begin.request());
            this.begin = begin;
            this.snapshot = snapshot;
        }
    }

    private final int stage;
    private final Map<String, Transaction> all = new LinkedHashMap<>();
    private final List<Transaction> committed = new ArrayList<>();

    IsolationChecker(int stage) {
        this.stage = stage;
    }

    List<Transaction> all() {
        return List.copyOf(all.values());
    }

    /// @return the first mistake
    Optional<RuleViolation> follow(List<CompletedRequest> answers) {
        return RuleViolation.first(answers, this::step);
    }

    private Optional<RuleViolation> step(CompletedRequest answer) {
        if (!answer.isOk()) {
            return RuleViolation.in(answer)
                    .because("n1 %s %s's %s.", ConsistencyChecks.failure(answer), answer.argument(0), answer.method());
        }
        Transaction own = all.computeIfAbsent(
                IsolationRules.transaction(answer.request()), _ -> new Transaction(answer, committed.size()));
        if (answer.is(IsolationRules.READ)) {
            return read(own, answer.argument(1), answer);
        }
        if (answer.is(IsolationRules.WRITE)) {
            own.writes.put(answer.argument(1), answer.argument(2));
            own.values.add(answer.argument(2));
        } else if (!answer.is(IsolationRules.BEGIN)) {
            own.end = Optional.of(answer);
        }
        return answer.is(IsolationRules.COMMIT) ? commit(own, answer) : Optional.empty();
    }

    private Optional<RuleViolation> read(Transaction own, String key, CompletedRequest answer) {
        String expected = own.writes.get(key);
        if (expected == null) {
            own.reads.putIfAbsent(key, answer);
            for (Transaction earlier : committed.subList(0, own.snapshot)) {
                expected = earlier.writes.getOrDefault(key, expected);
            }
        }
        if (Objects.equals(expected, answer.result())) {
            return Optional.empty();
        }
        String reads = "%s reads %s for %s".formatted(own.name, answer.resultText(), JsonValues.text(key));
        return RuleViolation.in(answer).because(reads + ", " + why(own, key, expected, answer));
    }

    private String why(Transaction own, String key, @Nullable String expected, CompletedRequest answer) {
        if (own.writes.containsKey(key)) {
            return "but it has written %s itself.".formatted(JsonValues.text(expected));
        }
        List<Transaction> writers = all.values().stream()
                .filter(it -> it.writes.containsKey(key))
                .filter(it -> it.values.contains(String.valueOf(answer.result())))
                .toList();
        if (writers.size() == 1 && writers.getFirst().number == 0) {
            return "which %s hasn't committed.".formatted(writers.getFirst().name);
        }
        if (writers.size() == 1 && writers.getFirst().number > own.snapshot) {
            return "which %s committed after %s began.".formatted(writers.getFirst().name, own.name);
        }
        return expected == null
                ? "but the key had no value when %s began.".formatted(own.name)
                : "but the value was %s when %s began.".formatted(JsonValues.text(expected), own.name);
    }

    private Optional<RuleViolation> commit(Transaction own, CompletedRequest answer) {
        if (!(answer.result() instanceof Boolean succeeds)) {
            return RuleViolation.in(answer)
                    .because("%s's commit returns %s instead of true or false.", own.name, answer.resultText());
        }
        List<Transaction> since = List.copyOf(committed.subList(own.snapshot, committed.size()));
        if (!succeeds) {
            return needless(own, since, answer);
        }
        committed.add(own);
        own.number = committed.size();
        return (stage >= 2 ? overwrites(own, since, answer) : Optional.<RuleViolation>empty())
                .or(() -> stage >= 3 ? new SerializationCycleFinder(committed).shortest() : Optional.empty());
    }

    private Optional<RuleViolation> needless(Transaction own, List<Transaction> since, CompletedRequest answer) {
        boolean readsCount = stage >= 3;
        boolean conflicts = since.stream()
                .flatMap(other -> other.writes.keySet().stream())
                .anyMatch(key -> own.writes.containsKey(key) || (readsCount && own.reads.containsKey(key)));
        if (conflicts) {
            return Optional.empty();
        }
        return RuleViolation.in(answer)
                .because(
                        "%s's commit fails, but since it began, nobody has committed a key that it %s.",
                        own.name, readsCount ? "read or wrote" : "wrote");
    }

    private static Optional<RuleViolation> overwrites(
            Transaction own, List<Transaction> since, CompletedRequest answer) {
        for (Transaction other : since) {
            for (String key : own.writes.keySet()) {
                if (other.writes.containsKey(key)) {
                    return RuleViolation.in(other.end.orElseThrow(), answer)
                            .because(
                                    "%s overwrites %s's change to %s, which it couldn't see.",
                                    own.name, other.name, JsonValues.text(key));
                }
            }
        }
        return Optional.empty();
    }
}
