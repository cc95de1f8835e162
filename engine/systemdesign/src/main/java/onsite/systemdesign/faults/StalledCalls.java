package onsite.systemdesign.faults;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RetryPolicy;

/// Removes the calls that come after a call to certain parts. It needs a design after [CallsByRequestType#split].
final class StalledCalls {
    /// A part that doesn't get past this type of request.
    private record Stall(String part, String request) {}

    private final Set<Stall> stalls = new HashSet<>();

    /// Whether a call to a stalled part stalls its caller.
    private final Predicate<Call> spreads;

    private StalledCalls(Predicate<Call> spreads) {
        this.spreads = spreads;
    }

    /// Keeps what still happens during a hang.
    static Architecture during(InjectedFault hang) {
        return new StalledCalls(call -> call.waits() && !recovers(call.patience()))
                .removedFrom(hang.design(), hang.hit().stream().map(InjectedFault.Hit::component));
    }

    /// Keeps what happens before a request is on its way to a part of these kinds.
    static Architecture before(Set<ComponentKind> kinds, Architecture design) {
        Stream<Component> parts = design.components().values().stream();
        return new StalledCalls(_ -> true)
                .removedFrom(
                        design,
                        parts.filter(each -> kinds.contains(CandidateDesign.kind(each)))
                                .map(Component::name));
    }

    private static boolean recovers(RetryPolicy policy) {
        return Double.isFinite(policy.timeout())
                && (!policy.required() || policy.fallback().isPresent());
    }

    private Architecture removedFrom(Architecture whole, Stream<String> parts) {
        parts.forEach(part -> whole.requests().forEach(kind -> stalls.add(new Stall(part, kind.name()))));
        Architecture design = whole;
        for (Component part : OfferedLoad.of(whole).callersFirst().reversed()) {
            design = design.with(part.withSteps(made(part, part.calls()), made(part, part.misses())));
        }
        return design;
    }

    private List<CallStep> made(Component part, List<CallStep> steps) {
        List<CallStep> made = new ArrayList<>();
        for (CallStep step : steps) {
            Call first = step.calls().getFirst();
            String request = first.kinds().iterator().next();
            boolean isTogether =
                    !made.isEmpty() && made.getLast().calls().getLast().parallel();
            if (isTogether || !stalls.contains(new Stall(part.name(), request))) {
                made.add(step);
            }
            if (step.calls().stream().allMatch(call -> stalls(call, request))
                    && (step instanceof CallStep.Choice || first.share() == 1)) {
                stalls.add(new Stall(part.name(), request));
            }
        }
        return made;
    }

    private boolean stalls(Call call, String request) {
        return spreads.test(call) && stalls.contains(new Stall(call.to(), request));
    }
}
