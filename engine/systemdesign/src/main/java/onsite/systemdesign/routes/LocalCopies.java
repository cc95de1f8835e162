package onsite.systemdesign.routes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.faults.CandidateDesign;

/// Gives a program that serves data from its own memory an in-process cache, which is how the simulator has it.
///
/// The stated steps show such a copy in one of two ways: background work writes to the program itself, or the program
/// fetches
/// from a store in batches, apart from the request.
///
/// @param design with the request's own steps wired
public record LocalCopies(Architecture design, String request, StatedRoutes stated) {
    public static final String SUFFIX = "'s memory";

    Architecture addTo(List<RouteStep> route, List<RouteStep> background) {
        Architecture changed = design;
        for (String program : route.stream()
                .map(RouteStep::to)
                .distinct()
                .filter(this::isProgram)
                .toList()) {
            Optional<RouteStep> refresh = route.stream()
                    .filter(step -> step.from().equals(program) && isRefresh(step))
                    .findFirst();
            List<RouteStep> pushes = background.stream()
                    .filter(step -> step.to().equals(program) && step.writes())
                    .toList();
            Optional<String> source = refresh.map(RouteStep::to)
                    .or(() -> pushes.stream()
                            .flatMap(push -> sourceOf(push, background))
                            .findFirst());
            if (source.isPresent()) {
                changed = withCopy(changed, program, source.get(), refresh.isPresent());
            }
        }
        return changed;
    }

    private boolean isRefresh(RouteStep step) {
        return step.reads()
                && !step.writes()
                && isStore(step.to())
                && !design.component(step.to()).is(ComponentKind.QUEUE)
                && isSet(Decision.Name.BATCHED, step, true)
                && isSet(Decision.Name.BEFORE_REPLY, step, false)
                && design.component(step.from()).is(ComponentKind.SERVICE);
    }

    private boolean isSet(Decision.Name name, RouteStep step, boolean value) {
        return stated.about(name, request, step.from(), step.to())
                .filter(it -> it.isTrue() == value)
                .isPresent();
    }

    private Stream<String> sourceOf(RouteStep push, List<RouteStep> background) {
        return isStore(push.from())
                ? Stream.of(push.from())
                : background.stream()
                        .filter(step -> step.from().equals(push.from()) && step.reads() && isStore(step.to()))
                        .map(RouteStep::to);
    }

    private Architecture withCopy(Architecture in, String program, String source, boolean replacesCall) {
        String name = program + SUFFIX;
        Component memory =
                in.components().getOrDefault(name, Component.passThrough(name, ComponentKind.MEMORY, 1, List.of()));
        var parts = new LinkedHashMap<>(in.components());
        // No request makes the call that refreshes it.
        parts.put(name, memory.calling(Call.to(source).only(request).withTimes(0)));
        parts.put(
                program,
                in.component(program)
                        .without(call ->
                                replacesCall && call.isFor(request) && call.to().equals(source))
                        .calling(Call.to(name).only(request)));
        return in.withParts(parts);
    }

    private boolean isProgram(String part) {
        return design.components().containsKey(part)
                && CandidateDesign.kind(design.component(part)).isProgram();
    }

    private boolean isStore(String part) {
        return design.components().containsKey(part)
                && DataFlow.keepsData(CandidateDesign.kind(design.component(part)));
    }
}
