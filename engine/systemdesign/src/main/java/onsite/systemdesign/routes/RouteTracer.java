package onsite.systemdesign.routes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.faults.CandidateDesign;

/// Lists the steps that one type of request takes through a design, in order.
///
/// @param design after `CallsByRequestType.split`
/// @param stated says what the steps read and write. For the others, that's a guess from the type of request
record RouteTracer(Architecture design, RequestType type, List<RouteStep> stated, Set<String> replicas) {
    List<RouteStep> steps() {
        String entry = design.requests().stream()
                .filter(each -> each.name().equals(type.id()))
                .findFirst()
                .orElseThrow()
                .entry();
        List<RouteStep> steps = new ArrayList<>();
        if (!entry.equals(RouteStep.CLIENTS)) {
            steps.add(step(RouteStep.CLIENTS, Call.to(entry), false, true));
        }
        follow(design.component(entry), true, new HashSet<>(), steps);
        return steps;
    }

    private void follow(Component part, boolean isAwaited, Set<String> seen, List<RouteStep> steps) {
        if (!seen.add(part.name())) {
            return;
        }
        boolean onMiss = ComponentServiceTimes.isCache(CandidateDesign.kind(part));
        for (Call call : part.allCalls()
                .filter(each -> each.isFor(type.id()) && each.share() > 0)
                .toList()) {
            RouteStep step = step(part.name(), call, onMiss, isAwaited && call.waits());
            if (steps.stream().noneMatch(step::hasSameEnds)) {
                steps.add(step);
            }
            if (!call.returns()) {
                follow(design.component(call.to()), step.beforeReply(), seen, steps);
            }
        }
    }

    private RouteStep step(String from, Call call, boolean onMiss, boolean beforeReply) {
        ComponentKind kind = CandidateDesign.kind(design.component(call.to()));
        if (!DataFlow.keepsData(kind)) {
            return new RouteStep(from, call.to(), false, false, false, onMiss, beforeReply);
        }
        List<RouteStep> said = stated.stream()
                .filter(step -> step.to().equals(call.to())
                        && (step.from().equals(from) || (onMiss && step.onMiss()) || from.endsWith(LocalCopies.SUFFIX)))
                .filter(step -> step.reads() || (step.writes() && !from.endsWith(LocalCopies.SUFFIX)))
                .toList();
        if (!said.isEmpty()) {
            return new RouteStep(
                    from,
                    call.to(),
                    said.stream().anyMatch(RouteStep::reads),
                    said.stream().anyMatch(RouteStep::writes),
                    said.stream().filter(RouteStep::reads).anyMatch(RouteStep::given),
                    onMiss,
                    beforeReply);
        }
        // Only its source writes to a replica.
        if (replicas.contains(call.to()) && beforeReply) {
            return new RouteStep(from, call.to(), true, false, false, onMiss, beforeReply);
        }
        boolean looksUp = onMiss ? !call.write() : !call.write() && readsThrough(call.to());
        boolean writes =
                kind == ComponentKind.QUEUE || (type.writes() ? !looksUp || writesThrough(call.to()) : !beforeReply);
        return new RouteStep(from, call.to(), !writes, writes, false, onMiss, beforeReply);
    }

    private boolean readsThrough(String part) {
        return design.component(part).misses().stream()
                .flatMap(step -> step.calls().stream())
                .anyMatch(call ->
                        call.isFor(type.id()) && DataFlow.keepsData(CandidateDesign.kind(design.component(call.to()))));
    }

    private boolean writesThrough(String part) {
        return design.component(part).misses().stream()
                .flatMap(step -> step.calls().stream())
                .anyMatch(call -> call.isFor(type.id()) && call.write());
    }
}
