package onsite.labs.rules.raft;

import static onsite.labs.rules.raft.RaftRequestGenerator.APPEND;
import static onsite.labs.rules.raft.RaftRequestGenerator.GET;
import static onsite.labs.rules.raft.RaftRequestGenerator.PUT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.exercise.text.HumanFormat;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.linearizability.Operation;
import onsite.linearizability.SequentialModel;

/// Checks the client-visible history of the Raft store. All retries of an append count as one operation, from the start
/// of the first to the first response that its user waited for.
record RaftHistoryChecker(SimulatedRun run) {
    /// A string model whose `append` returns the new value, unlike that of the model `kv`.
    private static final class Text implements SequentialModel<String> {
        @Override
        public String start() {
            return "";
        }

        @Override
        public Optional<String> step(String state, Operation operation) {
            String argument = Objects.toString(operation.argument(), "");
            return operation.function().equals(PUT)
                    ? Optional.of(argument)
                    : Optional.of(state + argument).filter(operation::mayReturn);
        }

        @Override
        public boolean onlyReads(Operation operation) {
            return operation.function().equals(GET);
        }

        @Override
        public String did(Operation operation) {
            return onlyReads(operation)
                    ? "read %s = %s".formatted(operation.key(), JsonValues.text(operation.result()))
                    : "got %s for appending %s"
                            .formatted(JsonValues.text(operation.result()), JsonValues.text(operation.argument()));
        }
    }

    Optional<RuleViolation> wrong() {
        List<CompletedRequest> reads = run.answers(it -> it.isOk() && (it.is(GET) || (it.is(APPEND) && !isStale(it))));
        return RuleViolation.first(reads, read -> wrong(read, reads)).or(() -> outOfOrder(reads));
    }

    private Optional<RuleViolation> wrong(CompletedRequest read, List<CompletedRequest> reads) {
        return noString(read).or(() -> otherResponse(read, reads)).or(() -> miscounted(read));
    }

    /// Whether its user moved on to a higher sequence number before it ended.
    boolean isStale(CompletedRequest append) {
        return appendsOfUser(append).stream()
                .anyMatch(it -> number(it) > number(append) && it.startPosition() < append.endPosition());
    }

    /// Whether its user sent nothing else meanwhile.
    boolean isAwaited(CompletedRequest append) {
        return !isStale(append)
                && appendsOfUser(append).stream()
                        .allMatch(it -> it.equals(append)
                                || it.endPosition() < append.startPosition()
                                || append.endPosition() < it.startPosition());
    }

    private List<CompletedRequest> appendsOfUser(CompletedRequest append) {
        return run.answers(it -> it.is(APPEND) && argument(it, 2).equals(argument(append, 2)));
    }

    private static Optional<RuleViolation> noString(CompletedRequest read) {
        if (read.result() instanceof String || (read.result() == null && read.is(GET))) {
            return Optional.empty();
        }
        return RuleViolation.in(read)
                .because(
                        "%s responds to %s with %s instead of the value of %s.",
                        read.server(), read.method(), read.resultText(), key(read));
    }

    private static Optional<RuleViolation> otherResponse(CompletedRequest copy, List<CompletedRequest> reads) {
        String user = argument(copy, 2);
        return reads.stream()
                .filter(it -> copy.is(APPEND)
                        && it.request().arguments().equals(copy.request().arguments()))
                .findFirst()
                .filter(first -> !value(first).equals(value(copy)))
                .flatMap(first -> RuleViolation.in(first, copy)
                        .because(
                                "%s's append number %d returns %s, but a copy of it returns %s.",
                                HumanFormat.capitalize(user), number(copy), first.resultText(), copy.resultText()));
    }

    /// Finds lost or duplicated appends by counting letters: appends use capital letters, and puts don't.
    private Optional<RuleViolation> miscounted(CompletedRequest read) {
        List<CompletedRequest> earlier = run.answers(it -> key(it).equals(key(read)) && !read.before(it));
        boolean isComplete = read.is(GET) && earlier.stream().noneMatch(it -> it.is(PUT));
        List<CompletedRequest> appends =
                earlier.stream().filter(it -> it.is(APPEND)).toList();
        for (CompletedRequest append : appends) {
            String text = argument(append, 1);
            long times = value(read).chars().filter(it -> it == text.charAt(0)).count();
            long sent = appends.stream()
                    .filter(it -> argument(it, 1).equals(text))
                    .map(it -> it.request().arguments())
                    .distinct()
                    .count();
            boolean isLost = times == 0 && isComplete && append.isOk() && append.before(read) && !isStale(append);
            if (times > sent || isLost) {
                String how =
                        isLost ? "was confirmed" : sent == 1 ? "was appended once" : "was appended " + sent + " times";
                return RuleViolation.in(append, read)
                        .because(
                                "%s %s, but %s returns %s = %s.",
                                JsonValues.text(text), how, read.server(), key(read), JsonValues.text(value(read)));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> outOfOrder(List<CompletedRequest> reads) {
        var copies = new LinkedHashMap<List<?>, List<CompletedRequest>>();
        var operations = new ArrayList<CompletedRequest>();
        for (CompletedRequest answer : run.answers()) {
            if (answer.is(APPEND)) {
                copies.computeIfAbsent(answer.request().arguments(), _ -> new ArrayList<>())
                        .add(answer);
            } else if (answer.is(PUT) || reads.contains(answer)) {
                operations.add(answer);
            }
        }
        // An append that nobody saw explains nothing, and would only slow the search down.
        copies.values().stream()
                .map(all -> merged(all, reads))
                .filter(it ->
                        it.isOk() || reads.stream().anyMatch(read -> value(read).contains(argument(it, 1))))
                .forEach(operations::add);
        List<String> appended = operations.stream()
                .filter(it -> it.is(APPEND))
                .map(RaftHistoryChecker::key)
                .toList();
        List<CompletedRequest> plain =
                operations.stream().filter(it -> !appended.contains(key(it))).toList();
        operations.removeAll(plain);
        return ConsistencyChecks.linearizable(run, plain, "kv", RaftHistoryChecker::operation)
                .or(() -> ConsistencyChecks.linearizable(run, operations, new Text(), RaftHistoryChecker::operation))
                .flatMap(this::retold);
    }

    /// Rewrites a mistake with the original requests, and with a missing value as the statement writes it.
    private Optional<RuleViolation> retold(RuleViolation mistake) {
        return RuleViolation.in(mistake.answers().stream().map(this::original).toList())
                .because(mistake.sentence().replace("= null", "= \"\""));
    }

    private static CompletedRequest merged(List<CompletedRequest> copies, List<CompletedRequest> reads) {
        CompletedRequest first = copies.stream()
                .min(Comparator.comparingInt(CompletedRequest::startPosition))
                .orElseThrow();
        CompletedRequest last =
                copies.stream().filter(reads::contains).findFirst().orElse(first);
        return new CompletedRequest(
                last.request(),
                last.address(),
                last.last(),
                last.server(),
                first.start(),
                last.end(),
                reads.contains(last) ? CompletedRequest.Outcome.OK : CompletedRequest.Outcome.UNKNOWN,
                last.result(),
                first.startPosition(),
                last.endPosition());
    }

    private CompletedRequest original(CompletedRequest merged) {
        return run.answers(it -> it.address().equals(merged.address())).getFirst();
    }

    private static Operation operation(CompletedRequest answer) {
        return ConsistencyChecks.operation(
                answer,
                answer.method(),
                key(answer),
                answer.is(GET) ? null : argument(answer, 1),
                answer.is(PUT) ? null : value(answer));
    }

    private static String value(CompletedRequest read) {
        return Objects.toString(read.result(), "");
    }

    private static String key(CompletedRequest answer) {
        return argument(answer, 0);
    }

    private static long number(CompletedRequest append) {
        return Long.parseLong(argument(append, 3));
    }

    /// Returns an argument, or an empty string if the request has too few.
    private static String argument(CompletedRequest answer, int place) {
        return place < answer.request().arguments().size() ? answer.argument(place) : "";
    }
}
