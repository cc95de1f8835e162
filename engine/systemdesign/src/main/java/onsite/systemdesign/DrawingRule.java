package onsite.systemdesign;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.OfferedLoad;
import onsite.systemdesign.faults.CandidateDesign;

/// Finds a risk to an [Invariant] that no run would show. It only states what's drawn: the interviewer asks about
/// it, and a reader judges the reply.
///
/// @param of the type of request to follow
/// @param seconds the time that [Check#FULL_TIMEOUT] allows
public record DrawingRule(Check check, String of, Optional<Integer> seconds) {
    private static final Set<ComponentKind> DISKS = RequestPathRequirement.kinds("database or storage");
    private static final Set<ComponentKind> IN_MEMORY = RequestPathRequirement.kinds("index or cache or memory");
    private static final Set<ComponentKind> ONWARD = RequestPathRequirement.kinds("queue or worker or external");

    public enum Check implements KebabCaseEnum {
        /// A database has the request before an external service does.
        SAVED_FIRST,
        /// No call may be skipped before the request is passed on.
        NO_OPTIONAL_CHECK,
        /// There's an idempotency key between a queue and the database or index that it feeds.
        KEYED_CONSUMER,
        /// A part that updates a store in memory isn't held up by a disk.
        NO_WAIT_FOR_DISK,
        /// A call to an external service gets the time that was promised.
        FULL_TIMEOUT
    }

    /// @param design after `CallsByRequestType.split`
    /// @return a clause that describes the risk
    public Optional<String> find(Architecture design) {
        OfferedLoad load = OfferedLoad.of(design, of);
        return load.callersFirst().stream()
                .filter(part -> load.rate(part.name()) > 0)
                .map(part -> switch (check) {
                    case SAVED_FIRST ->
                        isEntry(design, part) ? unsaved(design, part, new HashSet<>()) : Optional.<String>empty();
                    case NO_OPTIONAL_CHECK -> optionalCheck(design, part);
                    case KEYED_CONSUMER ->
                        CandidateDesign.kind(part) == ComponentKind.QUEUE
                                ? unkeyed(design, part, new HashSet<>())
                                : Optional.<String>empty();
                    case NO_WAIT_FOR_DISK -> waitForDisk(design, part);
                    case FULL_TIMEOUT -> shortTimeout(design, part);
                })
                .flatMap(Optional::stream)
                .findFirst();
    }

    private boolean isEntry(Architecture design, Component part) {
        return design.requests().stream()
                .anyMatch(type -> type.name().equals(of) && type.entry().equals(part.name()));
    }

    private Optional<String> unsaved(Architecture design, Component part, Set<String> seen) {
        if (CandidateDesign.kind(part) == ComponentKind.DATABASE || !seen.add(part.name())) {
            return Optional.empty();
        }
        for (Call call : calls(part)) {
            if (kind(design, call) == ComponentKind.EXTERNAL) {
                return clause("%s can call %s before any database has the request", part, call);
            }
            Optional<String> further = unsaved(design, design.component(call.to()), seen);
            if (further.isPresent() || saves(design, call, new HashSet<>())) {
                return further;
            }
        }
        return Optional.empty();
    }

    private boolean saves(Architecture design, Call call, Set<String> seen) {
        if (!call.waits() || !call.patience().required() || !seen.add(call.to())) {
            return false;
        }
        return kind(design, call) == ComponentKind.DATABASE
                || calls(design.component(call.to())).stream().anyMatch(next -> saves(design, next, seen));
    }

    private Optional<String> optionalCheck(Architecture design, Component part) {
        boolean passesOn = false;
        for (Call call : calls(part).reversed()) {
            boolean mayCheck =
                    kind(design, call) == ComponentKind.SERVICE || kind(design, call) == ComponentKind.DATABASE;
            if (passesOn && mayCheck && (!call.waits() || !call.patience().required())) {
                return clause("%s passes the request on even without an answer from %s", part, call);
            }
            passesOn |= ONWARD.contains(kind(design, call));
        }
        return Optional.empty();
    }

    private Optional<String> unkeyed(Architecture design, Component part, Set<String> seen) {
        for (Call call : calls(part)) {
            if (call.keyed() || !seen.add(call.to())) {
                continue;
            }
            if (kind(design, call) == ComponentKind.DATABASE || kind(design, call) == ComponentKind.INDEX) {
                return clause("%s writes to %s every time it gets a message", part, call);
            }
            Optional<String> further = unkeyed(design, design.component(call.to()), seen);
            if (further.isPresent()) {
                return further;
            }
        }
        return Optional.empty();
    }

    private Optional<String> waitForDisk(Architecture design, Component part) {
        // A blocking part runs out of servers, whichever call comes first.
        boolean holdsUpUpdate =
                part.blocking() && calls(part).stream().anyMatch(call -> IN_MEMORY.contains(kind(design, call)));
        for (Call call : calls(part).reversed()) {
            boolean waitsForever =
                    call.waits() && Double.isInfinite(call.patience().timeout());
            if (holdsUpUpdate && waitsForever && DISKS.contains(kind(design, call))) {
                return clause("%s handles live updates, and also waits for %s", part, call);
            }
            holdsUpUpdate |= IN_MEMORY.contains(kind(design, call));
        }
        return Optional.empty();
    }

    private Optional<String> shortTimeout(Architecture design, Component part) {
        return calls(part).stream()
                .filter(call -> kind(design, call) == ComponentKind.EXTERNAL)
                .filter(call -> call.patience().timeout() < seconds.orElse(0))
                .findFirst()
                .flatMap(call -> clause(
                        "%s gives up on %s after "
                                + MetricFormat.time(call.patience().timeout()),
                        part,
                        call));
    }

    private List<Call> calls(Component part) {
        return part.allCalls().filter(call -> call.isFor(of)).toList();
    }

    private static ComponentKind kind(Architecture design, Call call) {
        return CandidateDesign.kind(design.component(call.to()));
    }

    private static Optional<String> clause(String template, Component caller, Call call) {
        return Optional.of(template.formatted(MetricFormat.label(caller.name()), MetricFormat.label(call.to())));
    }
}
