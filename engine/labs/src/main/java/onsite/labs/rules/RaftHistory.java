package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import onsite.labs.world.Answer;
import onsite.labs.world.Mistake;
import onsite.labs.world.Run;
import onsite.labs.world.Values;
import onsite.linearizability.Model;
import onsite.linearizability.Operation;

/// Checks the client-visible history of the Raft store. All retries of an append count as one operation, from the start
/// of the first to the first response that its user waited for.
record RaftHistory(Run run) {
    /// A string model whose `append` returns the new value, unlike that of the model `kv`.
    private static final class Text implements Model<String> {
        @Override
        public String start() {
            return "";
        }

        @Override
        public Optional<String> step(String state, Operation operation) {
            String argument = Objects.toString(operation.argument(), "");
            return operation.function().equals(RaftClients.PUT)
                    ? Optional.of(argument)
                    : Optional.of(state + argument).filter(operation::mayReturn);
        }

        @Override
        public boolean onlyReads(Operation operation) {
            return operation.function().equals(RaftClients.GET);
        }

        @Override
        public String did(Operation operation) {
            return onlyReads(operation)
                    ? "read %s = %s".formatted(operation.key(), Values.text(operation.result()))
                    : "got %s for appending %s"
                            .formatted(Values.text(operation.result()), Values.text(operation.argument()));
        }
    }

    Optional<Mistake> wrong() {
        List<Answer> reads = run.answers().stream()
                .filter(it -> it.isOk() && (it.is(RaftClients.GET) || (it.is(RaftClients.APPEND) && !isStale(it))))
                .toList();
        return reads.stream()
                .flatMap(
                        read -> noString(read).or(() -> otherResponse(read, reads)).or(() -> miscounted(read)).stream())
                .findFirst()
                .or(() -> outOfOrder(reads));
    }

    /// Whether its user moved on to a higher sequence number before it ended.
    boolean isStale(Answer append) {
        return appendsOfUser(append).stream()
                .anyMatch(it -> number(it) > number(append) && it.startPosition() < append.endPosition());
    }

    /// Whether its user sent nothing else meanwhile.
    boolean isAwaited(Answer append) {
        return !isStale(append)
                && appendsOfUser(append).stream()
                        .allMatch(it -> it.equals(append)
                                || it.endPosition() < append.startPosition()
                                || append.endPosition() < it.startPosition());
    }

    private List<Answer> appendsOfUser(Answer append) {
        return run.answers().stream()
                .filter(it -> it.is(RaftClients.APPEND) && argument(it, 2).equals(argument(append, 2)))
                .toList();
    }

    private static Optional<Mistake> noString(Answer read) {
        return read.result() instanceof String || (read.result() == null && read.is(RaftClients.GET))
                ? Optional.empty()
                : Optional.of(Mistake.in(
                        read,
                        "%s responds to %s with %s instead of the value of %s."
                                .formatted(
                                        read.server(),
                                        read.request().method(),
                                        Values.text(read.result()),
                                        key(read))));
    }

    private static Optional<Mistake> otherResponse(Answer copy, List<Answer> reads) {
        String user = argument(copy, 2);
        return reads.stream()
                .filter(it -> copy.is(RaftClients.APPEND)
                        && it.request().arguments().equals(copy.request().arguments()))
                .findFirst()
                .filter(first -> !value(first).equals(value(copy)))
                .map(first -> Mistake.in(
                        List.of(first, copy),
                        "%s's append number %d returns %s, but a copy of it returns %s."
                                .formatted(
                                        user.substring(0, 1).toUpperCase(Locale.ROOT) + user.substring(1),
                                        number(copy),
                                        Values.text(first.result()),
                                        Values.text(copy.result()))));
    }

    /// Finds lost or duplicated appends by counting letters: appends use capital letters, and puts don't.
    private Optional<Mistake> miscounted(Answer read) {
        List<Answer> earlier = run.answers().stream()
                .filter(it -> key(it).equals(key(read)) && !read.before(it))
                .toList();
        boolean isComplete = read.is(RaftClients.GET) && earlier.stream().noneMatch(it -> it.is(RaftClients.PUT));
        for (Answer append : earlier) {
            if (!append.is(RaftClients.APPEND)) {
                continue;
            }
            String text = argument(append, 1);
            long times = value(read).chars().filter(it -> it == text.charAt(0)).count();
            long sent = earlier.stream()
                    .filter(it -> it.is(RaftClients.APPEND) && argument(it, 1).equals(text))
                    .map(it -> it.request().arguments())
                    .distinct()
                    .count();
            boolean isLost = times == 0 && isComplete && append.isOk() && append.before(read) && !isStale(append);
            if (times > sent || isLost) {
                String how =
                        isLost ? "was confirmed" : sent == 1 ? "was appended once" : "was appended " + sent + " times";
                return Optional.of(Mistake.in(
                        List.of(append, read),
                        "%s %s, but %s returns %s = %s."
                                .formatted(
                                        Values.text(text), how, read.server(), key(read), Values.text(value(read)))));
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> outOfOrder(List<Answer> reads) {
        var copies = new LinkedHashMap<List<?>, List<Answer>>();
        var operations = new ArrayList<Answer>();
        for (Answer answer : run.answers()) {
            if (answer.is(RaftClients.APPEND)) {
                copies.computeIfAbsent(answer.request().arguments(), _ -> new ArrayList<>())
                        .add(answer);
            } else if (answer.is(RaftClients.PUT) || reads.contains(answer)) {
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
                .filter(it -> it.is(RaftClients.APPEND))
                .map(RaftHistory::key)
                .toList();
        List<Answer> plain =
                operations.stream().filter(it -> !appended.contains(key(it))).toList();
        operations.removeAll(plain);
        return Checks.linearizable(run, plain, "kv", RaftHistory::operation)
                .or(() -> Checks.linearizable(run, operations, new Text(), RaftHistory::operation))
                .map(this::retold);
    }

    /// Rewrites a mistake with the original requests, and with a missing value as the statement writes it.
    private Mistake retold(Mistake mistake) {
        return Mistake.in(
                mistake.answers().stream().map(this::original).toList(),
                mistake.sentence().replace("= null", "= \"\""));
    }

    private static Answer merged(List<Answer> copies, List<Answer> reads) {
        Answer first = copies.stream()
                .min(Comparator.comparingInt(Answer::startPosition))
                .orElseThrow();
        Answer last = copies.stream().filter(reads::contains).findFirst().orElse(first);
        return new Answer(
                last.request(),
                last.address(),
                last.last(),
                last.server(),
                first.start(),
                last.end(),
                reads.contains(last) ? Answer.Outcome.OK : Answer.Outcome.UNKNOWN,
                last.result(),
                first.startPosition(),
                last.endPosition());
    }

    private Answer original(Answer merged) {
        return run.answers().stream()
                .filter(it -> it.address().equals(merged.address()))
                .findFirst()
                .orElseThrow();
    }

    private static Operation operation(Answer answer) {
        return Checks.operation(
                answer,
                answer.request().method(),
                key(answer),
                answer.is(RaftClients.GET) ? null : argument(answer, 1),
                answer.is(RaftClients.PUT) ? null : value(answer));
    }

    private static String value(Answer read) {
        return Objects.toString(read.result(), "");
    }

    private static String key(Answer answer) {
        return argument(answer, 0);
    }

    private static long number(Answer append) {
        return Long.parseLong(argument(append, 3));
    }

    /// Returns an argument, or an empty string if the request has too few.
    private static String argument(Answer answer, int place) {
        return place < answer.request().arguments().size()
                ? String.valueOf(answer.request().arguments().get(place))
                : "";
    }
}
