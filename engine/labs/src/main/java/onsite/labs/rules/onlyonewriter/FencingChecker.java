package onsite.labs.rules.onlyonewriter;

import static onsite.labs.rules.onlyonewriter.LeaseRules.READ;
import static onsite.labs.rules.onlyonewriter.LeaseRules.WRITE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks fencing for [LeaseRules]: who wrote the report, and whether they were allowed to. A read counts as evidence
/// only if its text is unique among the writes.
final class FencingChecker {
    /// A write that took effect.
    ///
    /// @param proof its own response, or a read that returned its text
    /// @param turn like a fencing token: larger for later holders of the lock
    private record Written(CompletedRequest write, CompletedRequest proof, int turn) {}

    private final LeaseChecker leases;
    private final Map<String, CompletedRequest> writes = new HashMap<>();
    private final Set<String> repeated = new HashSet<>();
    private final List<Written> written = new ArrayList<>();

    FencingChecker(SimulatedRun run, LeaseChecker leases) {
        this.leases = leases;
        for (CompletedRequest each : run.answers()) {
            if (each.is(WRITE) && writes.put(text(each), each) != null) {
                repeated.add(text(each));
            }
        }
        for (CompletedRequest each : run.answers()) {
            CompletedRequest write =
                    (isClearRead(each) && each.isOk()) ? writes.get(String.valueOf(each.result())) : each;
            if (write != null && write.is(WRITE) && (write.returned(true) || !write.equals(each))) {
                written.add(new Written(write, each, turn(write)));
            }
        }
    }

    Optional<RuleViolation> wrong() {
        return leases.first(answer -> {
            if (answer.is(WRITE)) {
                return answer.returned(true) ? oldWriter(answer) : rejectedHolder(answer);
            }
            return isClearRead(answer) ? wrongText(answer) : Optional.empty();
        });
    }

    private boolean isClearRead(CompletedRequest answer) {
        return answer.is(READ) && !repeated.contains(String.valueOf(answer.result()));
    }

    private Optional<RuleViolation> oldWriter(CompletedRequest write) {
        int turn = turn(write);
        return written.stream()
                .filter(it -> it.turn > turn && it.proof.before(write))
                .findFirst()
                .flatMap(newer -> RuleViolation.in(newer.proof, write)
                        .because(
                                "Client %d overwrites the report of client %d, who got the lock later.",
                                write.client(), newer.write.client()));
    }

    private Optional<RuleViolation> rejectedHolder(CompletedRequest write) {
        return leases.lasting(write, write)
                .flatMap(lease -> RuleViolation.in(lease, write)
                        .because("Client %d has the lock, but n2 rejects its write.", write.client()));
    }

    private Optional<RuleViolation> wrongText(CompletedRequest read) {
        String returns = "n2 returns " + read.resultText();
        CompletedRequest source = writes.get(String.valueOf(read.result()));
        if (source == null ? !read.returned("") : read.before(source)) {
            return RuleViolation.in(read).because(returns + ", but nobody wrote that.");
        }
        if (source != null && !source.isUnknown() && !source.returned(true)) {
            return RuleViolation.in(source, read).because(returns + ", although it rejected that write.");
        }
        return written.reversed().stream()
                .filter(it -> it.proof.before(read))
                .filter(it -> source == null || source.before(it.write) || it.turn > turn(source))
                .findFirst()
                .flatMap(newer -> RuleViolation.in(newer.proof, read)
                        .because(
                                "%s, although client %d has replaced that with %s.",
                                returns, newer.write.client(), JsonValues.text(text(newer.write))));
    }

    private int turn(CompletedRequest write) {
        return leases.grant(write).endPosition();
    }

    private static String text(CompletedRequest write) {
        return String.valueOf(write.request().arguments().getLast());
    }
}
