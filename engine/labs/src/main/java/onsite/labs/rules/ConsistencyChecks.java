package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.linearizability.History;
import onsite.linearizability.Linearizability;
import onsite.linearizability.Model;
import onsite.linearizability.Operation;
import onsite.linearizability.Result;
import onsite.linearizability.SearchBudget;
import org.jspecify.annotations.Nullable;

/// Linearizability and availability checks that several labs share.
final class ConsistencyChecks {
    private static final SearchBudget BUDGET = SearchBudget.states(200_000);

    /// Milliseconds that servers get to clear the backlog after a fault.
    private static final int AFTERMATH = 50;

    private ConsistencyChecks() {}

    /// Converts a request to an operation for `onsite.linearizability`.
    ///
    /// @param key empty if there's only one object
    static Operation operation(
            CompletedRequest answer, String function, String key, @Nullable Object argument, @Nullable Object result) {
        return new Operation(
                answer.request().client(),
                function,
                key,
                argument,
                answer.isOk() ? result : null,
                answer.startPosition(),
                answer.isOk() ? answer.endPosition() : Operation.NEVER);
    }

    /// Checks linearizability. Refused requests count as having no effect.
    ///
    /// @param model its [name][Model#byName]
    /// @param meaning converts a request to an operation, keeping its [start
    ///     position][CompletedRequest#startPosition]
    static Optional<RuleViolation> linearizable(
            SimulatedRun run,
            List<CompletedRequest> answers,
            String model,
            Function<CompletedRequest, Operation> meaning) {
        return linearizable(run, answers, Objects.requireNonNull(Model.byName().get(model), model), meaning);
    }

    static Optional<RuleViolation> linearizable(
            SimulatedRun run,
            List<CompletedRequest> answers,
            Model<?> object,
            Function<CompletedRequest, Operation> meaning) {
        Map<Integer, CompletedRequest> byStart = new HashMap<>();
        var operations = new ArrayList<Operation>();
        for (CompletedRequest answer : answers) {
            if (answer.outcome() != CompletedRequest.Outcome.REFUSED) {
                byStart.put(answer.startPosition(), answer);
                operations.add(meaning.apply(answer));
            }
        }
        operations.sort(Comparator.comparingInt(Operation::call));
        return switch (Linearizability.check(new History(operations), object, BUDGET)) {
            case Result.Linearizable _ -> Optional.empty();
            case Result.Undecided _ -> {
                run.leaveUndecided();
                yield Optional.empty();
            }
            case Result.Violation(String reason, List<Operation> proof) ->
                Optional.of(RuleViolation.in(
                        proof.stream()
                                .map(it -> Objects.requireNonNull(byStart.get(it.call())))
                                .sorted(Comparator.comparing(CompletedRequest::isOk)
                                        .thenComparingInt(CompletedRequest::endPosition))
                                .toList(),
                        reason));
        };
    }

    /// Checks availability: while enough servers are up and connected, their clients get responses in time.
    ///
    /// @param enough the number of servers required, including the one that's asked
    static Optional<RuleViolation> available(SimulatedRun run, int enough) {
        for (CompletedRequest each : run.answers()) {
            if (each.isOk()) {
                continue;
            }
            var troubled = new TreeSet<String>();
            for (Fault fault : run.faults()) {
                if (matters(run, fault, each)) {
                    troubled.addAll(avoidable(fault, each.server(), run.servers()));
                }
            }
            int working = (int)
                    run.servers().stream().filter(it -> !troubled.contains(it)).count();
            if (!troubled.contains(each.server()) && working >= enough) {
                String does = each.outcome() == CompletedRequest.Outcome.REFUSED ? "refuses" : "doesn't respond to";
                String although = working == run.servers().size()
                        ? "Everything works"
                        : enough == 1
                                ? each.server() + " is up"
                                : working + " of " + run.servers().size() + " servers work";
                String who = enough == 1 && working < run.servers().size() ? "it" : each.server();
                return Optional.of(RuleViolation.in(
                        each,
                        "%s, but %s %s client %d."
                                .formatted(although, who, does, each.request().client())));
            }
        }
        return Optional.empty();
    }

    /// Whether the fault lasted while the client waited, or ended just before.
    static boolean matters(SimulatedRun run, Fault fault, CompletedRequest answer) {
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
                servers.stream()
                        .filter(it ->
                                fault.servers().contains(it) != fault.servers().contains(asked))
                        .toList();
            case CLOCK, SAME_LUCK, TORN, REORDERED -> List.of();
        };
    }

    /// Such as `1 like` or `2 likes`.
    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
