package onsite.labs.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// The crashes of n1, in labs where it's the only server that clients call.
///
/// @param crashes the earliest first
record Downtime(List<Fault> crashes) {
    static final String SERVER = "n1";

    static Downtime of(SimulatedRun run) {
        return new Downtime(run.faults().stream()
                .filter(it -> it.hits(Fault.Kind.CRASH, SERVER))
                .sorted(Comparator.comparingInt(Fault::at))
                .toList());
    }

    /// The first crash that begins from `from` to `to`, inclusive.
    Optional<Fault> firstCrash(int from, int to) {
        return crashes.stream().filter(it -> from <= it.at() && it.at() <= to).findFirst();
    }

    /// Finds a timeout or refusal that no crash explains.
    ///
    /// @param mayRefuse whether n1 has a valid reason to refuse
    Optional<RuleViolation> unresponsive(SimulatedRun run, Predicate<CompletedRequest> mayRefuse) {
        for (CompletedRequest each :
                run.answers().stream().filter(it -> it.server().equals(SERVER)).toList()) {
            int arrival = each.start() + 1;
            String does = switch (each.outcome()) {
                case OK -> "";
                case UNKNOWN -> firstCrash(arrival, each.end()).isPresent() ? "" : "doesn't respond in time to";
                case REFUSED ->
                    crashes.stream().anyMatch(it -> it.overlaps(arrival, arrival)) || mayRefuse.test(each)
                            ? ""
                            : "refuses";
            };
            if (!does.isEmpty()) {
                return Optional.of(RuleViolation.in(
                        each,
                        "n1 is up, but %s client %d's “%s”."
                                .formatted(
                                        does,
                                        each.request().client(),
                                        each.request().method())));
            }
        }
        return Optional.empty();
    }

    /// Ends an unanswered request at the crash, because it can only have taken effect before.
    CompletedRequest untilItsCrash(CompletedRequest answer) {
        int end = answer.isOk()
                ? answer.end()
                : firstCrash(answer.start() + 1, answer.end())
                        .map(it -> it.at() + 1)
                        .orElse(answer.end());
        return new CompletedRequest(
                answer.request(),
                answer.address(),
                answer.last(),
                answer.server(),
                answer.start(),
                end,
                answer.outcome(),
                answer.result(),
                answer.startPosition(),
                answer.endPosition());
    }
}
