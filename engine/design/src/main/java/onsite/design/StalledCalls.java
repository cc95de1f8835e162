package onsite.design;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.OfferedLoad;

/// Removes the calls that never happen while a part hangs, because an earlier call fails or never returns.
final class StalledCalls {
    /// A part that never answers this type of request.
    private record Stall(String part, String request) {}

    private final Set<Stall> stalls = new HashSet<>();

    private StalledCalls() {}

    /// @param fault a hang, in a design after [CallsByRequestType#split]
    static Architecture removedFrom(InjectedFault fault) {
        var calls = new StalledCalls();
        Architecture design = fault.design();
        design.requests()
                .forEach(kind -> fault.hit().forEach(hit -> calls.stalls.add(new Stall(hit.component(), kind.name()))));
        for (Component part : OfferedLoad.of(design).callersFirst().reversed()) {
            design = design.with(part.withSteps(calls.made(part, part.calls()), calls.made(part, part.misses())));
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
        boolean recovers = Double.isFinite(call.patience().timeout())
                && (!call.patience().required() || call.patience().fallback().isPresent());
        return call.waits() && !recovers && stalls.contains(new Stall(call.to(), request));
    }
}
