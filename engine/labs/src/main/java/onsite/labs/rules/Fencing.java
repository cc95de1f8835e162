package onsite.labs.rules;

import static onsite.labs.rules.Leases.worker;
import static onsite.labs.rules.OnlyOneWriterRules.READ;
import static onsite.labs.rules.OnlyOneWriterRules.WRITE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import onsite.labs.world.Answer;
import onsite.labs.world.Mistake;
import onsite.labs.world.Run;
import onsite.labs.world.Values;

/// Checks fencing for [OnlyOneWriterRules]: who wrote the report, and whether they were allowed to. A read counts as
/// evidence only if its text is unique among the writes.
final class Fencing {
    /// A write that took effect.
    ///
    /// @param proof its own response, or a read that returned its text
    /// @param turn like a fencing token: larger for later holders of the lock
    private record Written(Answer write, Answer proof, int turn) {}

    private final Leases leases;
    private final Map<String, Answer> writes = new HashMap<>();
    private final Set<String> repeated = new HashSet<>();
    private final List<Written> written = new ArrayList<>();

    Fencing(Run run, Leases leases) {
        this.leases = leases;
        for (Answer each : run.answers()) {
            if (each.is(WRITE) && writes.put(text(each), each) != null) {
                repeated.add(text(each));
            }
        }
        for (Answer each : run.answers()) {
            Answer write = (isClearRead(each) && each.isOk()) ? writes.get(String.valueOf(each.result())) : each;
            if (write != null && write.is(WRITE) && (isAccepted(write) || !write.equals(each))) {
                written.add(new Written(write, each, turn(write)));
            }
        }
    }

    Optional<Mistake> wrong() {
        return leases.first(answer -> {
            if (answer.is(WRITE)) {
                return isAccepted(answer) ? oldWriter(answer) : rejectedHolder(answer);
            }
            return isClearRead(answer) ? wrongText(answer) : Optional.empty();
        });
    }

    private boolean isClearRead(Answer answer) {
        return answer.is(READ) && !repeated.contains(String.valueOf(answer.result()));
    }

    private Optional<Mistake> oldWriter(Answer write) {
        int turn = turn(write);
        return written.stream()
                .filter(it -> it.turn > turn && it.proof.before(write))
                .findFirst()
                .map(newer -> Mistake.in(
                        List.of(newer.proof, write),
                        "Client %d overwrites the report of client %d, who got the lock later."
                                .formatted(worker(write), worker(newer.write))));
    }

    private Optional<Mistake> rejectedHolder(Answer write) {
        return leases.lasting(write, write)
                .map(lease -> Mistake.in(
                        List.of(lease, write),
                        "Client %d has the lock, but n2 rejects its write.".formatted(worker(write))));
    }

    private Optional<Mistake> wrongText(Answer read) {
        String returns = "n2 returns " + Values.text(read.result());
        Answer source = writes.get(String.valueOf(read.result()));
        if (source == null ? !Objects.equals(read.result(), "") : read.before(source)) {
            return Optional.of(Mistake.in(read, returns + ", but nobody wrote that."));
        }
        if (source != null && source.outcome() != Answer.Outcome.UNKNOWN && !isAccepted(source)) {
            return Optional.of(Mistake.in(List.of(source, read), returns + ", although it rejected that write."));
        }
        return written.reversed().stream()
                .filter(it -> it.proof.before(read))
                .filter(it -> source == null || source.before(it.write) || it.turn > turn(source))
                .findFirst()
                .map(newer -> Mistake.in(
                        List.of(newer.proof, read),
                        "%s, although client %d has replaced that with %s."
                                .formatted(returns, worker(newer.write), Values.text(text(newer.write)))));
    }

    private int turn(Answer write) {
        return leases.grant(write).endPosition();
    }

    private static boolean isAccepted(Answer write) {
        return Objects.equals(write.result(), true);
    }

    private static String text(Answer write) {
        return String.valueOf(write.request().arguments().getLast());
    }
}
