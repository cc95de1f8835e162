package onsite.labs.rules.toolkit;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.linearizability.History;
import onsite.linearizability.Linearizability;
import onsite.linearizability.LinearizabilityResult;
import onsite.linearizability.Operation;
import onsite.linearizability.SearchBudget;
import onsite.linearizability.SequentialModel;
import org.jspecify.annotations.Nullable;

/// Linearizability, availability and type checks that several labs share.
public final class ConsistencyChecks {
    private static final SearchBudget BUDGET = SearchBudget.states(200_000);

    /// Milliseconds that servers get to clear the backlog after a fault.
    private static final int AFTERMATH = 50;

    private ConsistencyChecks() {}

    /// Converts a request to an operation for `onsite.linearizability`.
    ///
    /// @param key empty if there's only one object
    public static Operation operation(
            CompletedRequest answer, String function, String key, @Nullable Object argument, @Nullable Object result) {
        return new Operation(
                answer.client(),
                function,
                key,
                argument,
                answer.isOk() ? result : null,
                answer.startPosition(),
                answer.isOk() ? answer.endPosition() : Operation.NEVER);
    }

    /// Checks linearizability. Refused requests count as having no effect.
    ///
    /// @param model its [name][SequentialModel#byName]
    /// @param meaning converts a request to an operation, keeping its [start
    ///     position][CompletedRequest#startPosition]
    public static Optional<RuleViolation> linearizable(
            SimulatedRun run,
            List<CompletedRequest> answers,
            String model,
            Function<CompletedRequest, Operation> meaning) {
        return linearizable(
                run, answers, Objects.requireNonNull(SequentialModel.byName().get(model), model), meaning);
    }

    public static Optional<RuleViolation> linearizable(
            SimulatedRun run,
            List<CompletedRequest> answers,
            SequentialModel<?> object,
            Function<CompletedRequest, Operation> meaning) {
        List<Operation> operations =
                answers.stream().filter(it -> !it.isRefused()).map(meaning).toList();
        Comparator<CompletedRequest> order =
                Comparator.comparing(CompletedRequest::isOk).thenComparingInt(CompletedRequest::endPosition);
        return counterexample(run, answers, object, operations)
                .flatMap(it -> RuleViolation.in(
                                it.answers().stream().sorted(order).toList())
                        .because(it.sentence()));
    }

    /// Searches for a linearization, and returns a minimal counterexample if there is none.
    ///
    /// @param operations each with the start position of one of the `answers`
    public static Optional<RuleViolation> counterexample(
            SimulatedRun run, List<CompletedRequest> answers, SequentialModel<?> object, List<Operation> operations) {
        Map<Integer, CompletedRequest> byStart = new HashMap<>();
        answers.forEach(it -> byStart.put(it.startPosition(), it));
        var history = new History(operations.stream()
                .sorted(Comparator.comparingInt(Operation::call))
                .toList());
        return switch (Linearizability.check(history, object, BUDGET)) {
            case LinearizabilityResult.Linearizable _ -> Optional.empty();
            case LinearizabilityResult.Undecided _ -> {
                run.leaveUndecided();
                yield Optional.empty();
            }
            case LinearizabilityResult.Violation(String reason, List<Operation> proof) -> {
                Stream<CompletedRequest> shown =
                        proof.stream().map(it -> Objects.requireNonNull(byStart.get(it.call())));
                yield RuleViolation.in(shown.toList()).because(reason);
            }
        };
    }

    /// Checks availability: while enough servers are up and connected, their clients get responses in time.
    ///
    /// @param enough the number of servers required, including the one that's asked
    public static Optional<RuleViolation> available(SimulatedRun run, int enough) {
        for (CompletedRequest each : run.answers(it -> !it.isOk())) {
            var troubled = new TreeSet<String>();
            for (Fault fault : run.faults()) {
                if (matters(run, fault, each)) {
                    troubled.addAll(avoidable(fault, each.server(), run.servers()));
                }
            }
            int working = (int)
                    run.servers().stream().filter(it -> !troubled.contains(it)).count();
            if (!troubled.contains(each.server()) && working >= enough) {
                String although = working == run.servers().size()
                        ? "Everything works"
                        : enough == 1
                                ? each.server() + " is up"
                                : working + " of " + run.servers().size() + " servers work";
                String who = enough == 1 && working < run.servers().size() ? "it" : each.server();
                return RuleViolation.in(each)
                        .because("%s, but %s %s client %d.", although, who, failure(each), each.client());
            }
        }
        return Optional.empty();
    }

    /// Whether the fault lasted while the client waited, or ended just before.
    public static boolean matters(SimulatedRun run, Fault fault, CompletedRequest answer) {
        boolean healed = fault.until() != Fault.FOREVER && answer.last();
        long over = Math.min(fault.until(), fault.until() == Fault.FOREVER ? Fault.FOREVER : run.calmSince());
        long delay = fault.kind() == Fault.Kind.CRASH ? 0 : fault.amount();
        return !healed && fault.at() <= answer.end() && over + delay + AFTERMATH >= answer.start();
    }

    /// Returns the servers that the fault makes unusable, from the viewpoint of the one that's asked.
    private static List<String> avoidable(Fault fault, String asked, List<String> servers) {
        return switch (fault.kind()) {
            case LOST, LATE, TWICE -> List.of(fault.servers().get(fault.server().equals(asked) ? 1 : 0));
            case CRASH, PAUSE, SLOW_DISK, FULL_DISK -> List.of(fault.server());
            case CUT ->
                servers.stream().filter(it -> fault.separates(it, asked)).toList();
            case CLOCK, SAME_LUCK, TORN, REORDERED -> List.of();
        };
    }

    /// Returns `refuses` or `doesn't respond to`, for a request that failed.
    public static String failure(CompletedRequest answer) {
        return answer.isRefused() ? "refuses" : "doesn't respond to";
    }

    /// Finds the first reply of the wrong type.
    ///
    /// @param expected such as `true or false`; empty if the reply has the right type
    public static Optional<RuleViolation> malformed(SimulatedRun run, Function<CompletedRequest, String> expected) {
        return run.answers(it -> it.isOk() && !expected.apply(it).isEmpty()).stream()
                .findFirst()
                .flatMap(it -> RuleViolation.in(it)
                        .because(
                                "%s responds to %s with %s instead of %s.",
                                it.server(), it.method(), it.resultText(), expected.apply(it)));
    }

    public static boolean isListOfStrings(@Nullable Object value) {
        return value instanceof List<?> list && list.stream().allMatch(String.class::isInstance);
    }
}
