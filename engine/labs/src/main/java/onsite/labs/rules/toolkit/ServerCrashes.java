package onsite.labs.rules.toolkit;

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
public record ServerCrashes(List<Fault> crashes) {
    public static final String SERVER = "n1";

    public static ServerCrashes of(SimulatedRun run) {
        return new ServerCrashes(run.faults().stream()
                .filter(it -> it.hits(Fault.Kind.CRASH, SERVER))
                .sorted(Comparator.comparingInt(Fault::at))
                .toList());
    }

    /// The first crash that begins from `from` to `to`, inclusive.
    public Optional<Fault> firstCrash(int from, int to) {
        return crashes.stream().filter(it -> from <= it.at() && it.at() <= to).findFirst();
    }

    /// Finds a timeout or refusal that no crash explains.
    ///
    /// @param mayRefuse whether n1 has a valid reason to refuse
    public Optional<RuleViolation> unresponsive(SimulatedRun run, Predicate<CompletedRequest> mayRefuse) {
        for (CompletedRequest each : run.answers(it -> it.server().equals(SERVER))) {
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
                return RuleViolation.in(each)
                        .because("n1 is up, but %s client %d's “%s”.", does, each.client(), each.method());
            }
        }
        return Optional.empty();
    }

    /// Ends an unanswered request at the crash, because it can only have taken effect before.
    CompletedRequest untilItsCrash(CompletedRequest answer) {
        if (answer.isOk()) {
            return answer;
        }
        return firstCrash(answer.start() + 1, answer.end())
                .map(crash -> answer.endingAt(crash.at() + 1))
                .orElse(answer);
    }
}
