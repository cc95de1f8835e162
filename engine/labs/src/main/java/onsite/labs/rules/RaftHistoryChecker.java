package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.linearizability.Model;
import onsite.linearizability.Operation;

/// Checks the client-visible history of the Raft store. All retries of an append count as one operation, from the start
/// of the first to the first response that its user waited for.
record RaftHistoryChecker(SimulatedRun run) {
    /// A string model whose `append` returns the new value, unlike that of the model `kv`.
    private static final class Text implements Model<String> {
        @Override
        public String start() {
            return "";
        }

        @Override
        public Optional<String> step(String state, Operation operation) {
            String argument = Objects.toString(operation.argument(), "");
            return operation.function().equals(RaftRequestGenerator.PUT)
                    ? Optional.of(argument)
                    : Optional.of(state + argument).filter(operation::mayReturn);
        }

        @Override
        public boolean onlyReads(Operation operation) {
            return operation.function().equals(RaftRequestGenerator.GET);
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
        List<CompletedRequest> reads = run.answers().stream()
                .filter(it -> it.isOk()
                        && (it.is(RaftRequestGenerator.GET) || (it.is(RaftRequestGenerator.APPEND) && !isStale(it))))
                .toList();
        return reads.stream()
                .flatMap(
                        read -> noString(read).or(() -> otherResponse(read, reads)).or(() -> miscounted(read)).stream())
                .findFirst()
                .or(() -> outOfOrder(reads));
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
        return run.answers().stream()
                .filter(it ->
                        it.is(RaftRequestGenerator.APPEND) && argument(it, 2).equals(argument(append, 2)))
                .toList();
    }

    private static Optional<RuleViolation> noString(CompletedRequest read) {
        return read.result() instanceof String || (read.result() == null && read.is(RaftRequestGenerator.GET))
                ? Optional.empty()
                : Optional.of(RuleViolation.in(
                        read,
                        "%s responds to %s with %s instead of the value of %s."
                                .formatted(
                                        read.server(),
                                        read.request().method(),
                                        JsonValues.text(read.result()),
                                        key(read))));
    }

    private static Optional<RuleViolation> otherResponse(CompletedRequest copy, List<CompletedRequest> reads) {
        String user = argument(copy, 2);
        return reads.stream()
                .filter(it -> copy.is(RaftRequestGenerator.APPEND)
                        && it.request().arguments().equals(copy.request().arguments()))
                .findFirst()
                .filter(first -> !value(first).equals(value(copy)))
                .map(first -> RuleViolation.in(
                        List.of(first, copy),
                        "%s's append number %d returns %s, but a copy of it returns %s."
                                .formatted(
                                        user.substring(0, 1).toUpperCase(Locale.ROOT) + user.substring(1),
                                        number(copy),
                                        JsonValues.text(first.result()),
                                        JsonValues.text(copy.result()))));
    }

    /// Finds lost or duplicated appends by counting letters: appends use capital letters, and puts don't.
    private Optional<RuleViolation> miscounted(CompletedRequest read) {
        List<CompletedRequest> earlier = run.answers().stream()
                .filter(it -> key(it).equals(key(read)) && !read.before(it))
                .toList();
        boolean isComplete =
                read.is(RaftRequestGenerator.GET) && earlier.stream().noneMatch(it -> it.is(RaftRequestGenerator.PUT));
        for (CompletedRequest append : earlier) {
            if (!append.is(RaftRequestGenerator.APPEND)) {
                continue;
            }
            String text = argument(append, 1);
            long times = value(read).chars().filter(it -> it == text.charAt(0)).count();
            long sent = earlier.stream()
                    .filter(it -> it.is(RaftRequestGenerator.APPEND)
                            && argument(it, 1).equals(text))
                    .map(it -> it.request().arguments())
                    .distinct()
                    .count();
            boolean isLost = times == 0 && isComplete && append.isOk() && append.before(read) && !isStale(append);
            if (times > sent || isLost) {
                String how =
                        isLost ? "was confirmed" : sent == 1 ? "was appended once" : "was appended " + sent + " times";
                return Optional.of(RuleViolation.in(
                        List.of(append, read),
                        "%s %s, but %s returns %s = %s."
                                .formatted(
                                        JsonValues.text(text),
                                        how,
                                        read.server(),
                                        key(read),
                                        JsonValues.text(value(read)))));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> outOfOrder(List<CompletedRequest> reads) {
        var copies = new LinkedHashMap<List<?>, List<CompletedRequest>>();
        var operations = new ArrayList<CompletedRequest>();
        for (CompletedRequest answer : run.answers()) {
            if (answer.is(RaftRequestGenerator.APPEND)) {
                copies.computeIfAbsent(answer.request().arguments(), _ -> new ArrayList<>())
                        .add(answer);
            } else if (answer.is(RaftRequestGenerator.PUT) || reads.contains(answer)) {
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
                .filter(it -> it.is(RaftRequestGenerator.APPEND))
                .map(RaftHistoryChecker::key)
                .toList();
        List<CompletedRequest> plain =
                operations.stream().filter(it -> !appended.contains(key(it))).toList();
        operations.removeAll(plain);
        return ConsistencyChecks.linearizable(run, plain, "kv", RaftHistoryChecker::operation)
                .or(() -> ConsistencyChecks.linearizable(run, operations, new Text(), RaftHistoryChecker::operation))
                .map(this::retold);
    }

    /// Rewrites a mistake with the original requests, and with a missing value as the statement writes it.
    private RuleViolation retold(RuleViolation mistake) {
        return RuleViolation.in(
                mistake.answers().stream().map(this::original).toList(),
                mistake.sentence().replace("= null", "= \"\""));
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
        return run.answers().stream()
                .filter(it -> it.address().equals(merged.address()))
                .findFirst()
                .orElseThrow();
    }

    private static Operation operation(CompletedRequest answer) {
        return ConsistencyChecks.operation(
                answer,
                answer.request().method(),
                key(answer),
                answer.is(RaftRequestGenerator.GET) ? null : argument(answer, 1),
                answer.is(RaftRequestGenerator.PUT) ? null : value(answer));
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
        return place < answer.request().arguments().size()
                ? String.valueOf(answer.request().arguments().get(place))
                : "";
    }
}
