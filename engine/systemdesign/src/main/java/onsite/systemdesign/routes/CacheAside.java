package onsite.systemdesign.routes;

import static onsite.systemdesign.faults.CandidateDesign.kind;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.CycleResolver;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;

/// A service that reads from a cache and a database only needs the database after a miss. One of the
/// [DrawingConventions].
record CacheAside(InterpretedDrawing drawing) {
    void apply() {
        drawing.forEachPart(this::dropFills);
        List<String> caches = drawing.design().components().values().stream()
                .filter(part -> part.is(ComponentKind.CACHE)
                        && part.allCalls().findAny().isEmpty())
                .filter(cache -> cache.assumptions().hits().orElse(0.0) < 1)
                .map(Component::name)
                .toList();
        for (RequestKind type : drawing.design().requests()) {
            if (drawing.reads().contains(type.name())) {
                caches.forEach(
                        cache -> drawing.forEachPart(service -> lookAside(service, drawing.part(cache), type.name())));
            }
        }
    }

    private void lookAside(Component service, Component cache, String type) {
        List<Call> lookups = service.onwardCalls()
                .filter(call -> call.isFor(type) && call.waits() && call.share() == 1 && !call.parallel())
                .toList();
        Optional<Call> query = lookups.stream()
                .filter(call -> kind(drawing.callee(call)).isDurable()
                        && call.patience().required())
                .min(Comparator.comparing(call -> kind(drawing.callee(call))));
        boolean isCacheAside = kind(service) == ComponentKind.SERVICE
                && query.isPresent()
                && lookups.stream()
                        .anyMatch(call -> call.to().equals(cache.name())
                                && call.patience().fallback().isEmpty())
                && OfferedLoad.of(drawing.design(), type).rate(service.name()) > 0;
        if (!isCacheAside) {
            return;
        }
        Call miss = query.orElseThrow();
        Set<String> others = drawing.design().requests().stream()
                .map(RequestKind::name)
                .filter(name -> miss.isFor(name) && !name.equals(type))
                .collect(Collectors.toSet());
        Component changed = others.isEmpty()
                ? service.without(miss::equals)
                : service.withCalls(call -> call.equals(miss) ? call.withKinds(others) : call);
        boolean hasMiss =
                cache.allCalls().anyMatch(call -> call.isFor(type) && call.to().equals(miss.to()));
        // A database that keeps this cache up to date closes a cycle with it.
        drawing.change(CycleResolver.resolve(
                drawing.design().with(changed).with(hasMiss ? cache : cache.calling(miss.only(type)))));
        drawing.remark(
                "%s reads from %s only after a miss in %s. If it always needs both, set the cache's hit rate to 100%%.",
                service, drawing.callee(miss), cache);
    }

    /// A second, equal arrow to a cache fills it after a miss, which is part of the lookup.
    private void dropFills(Component service) {
        Set<CallStep> seen = new HashSet<>();
        List<CallStep> steps = service.calls().stream()
                .filter(step -> seen.add(step)
                        || !drawing.callee(step.calls().getFirst()).is(ComponentKind.CACHE))
                .toList();
        drawing.change(drawing.design().with(service.withSteps(steps, service.misses())));
    }
}
