package onsite.systemdesign.routes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.faults.CandidateDesign;

/// Replaces the calls of one type of request with the steps that were stated for it. It adds no step of its own, but
/// turns steps around where work arrives by being fetched, as for a consumer or an outbox relay.
final class RouteWiring {
    private final Architecture guessed;
    private final Architecture drawn;
    private final String request;

    /// Whether a job that reads a store runs too rarely to count as part of a request.
    private final Predicate<String> isRare;

    private final List<RouteStep> wired = new ArrayList<>();
    private final Set<String> reached = new HashSet<>(Set.of(RouteStep.CLIENTS));
    private final Set<String> written = new HashSet<>();

    /// The parts that get their work from a store, and so also take their background steps.
    private final Set<String> fetchers = new HashSet<>();

    /// @param guessed after `CallsByRequestType.split`
    /// @param drawn has the settings of the arrows that the guess left out
    RouteWiring(Architecture guessed, Architecture drawn, String request, Predicate<String> isRare) {
        this.guessed = guessed;
        this.drawn = drawn;
        this.request = request;
        this.isRare = isRare;
    }

    /// @return with cycles, if the steps have any
    Architecture wire(List<RouteStep> route, List<RouteStep> background) {
        List<RouteStep> own = new ArrayList<>(route);
        if (own.stream().noneMatch(step -> step.from().equals(RouteStep.CLIENTS))) {
            own.addFirst(RouteStep.plain(RouteStep.CLIENTS, own.getFirst().from()));
        }
        List<RouteStep> shared = new ArrayList<>(background);
        while (takeOne(own, false) || takeOne(shared, true)) {}

        List<RouteStep> entries = wired.stream()
                .filter(step -> step.from().equals(RouteStep.CLIENTS))
                .toList();
        Architecture design = guessed.withComponents(part -> rewired(part.without(call -> call.isFor(request))));
        if (entries.size() == 1) {
            return enteringAt(entries.getFirst().to(), design);
        }
        // A request has one entry, so a client that makes several calls becomes a part that takes no time.
        Component clients = design.components()
                .getOrDefault(
                        RouteStep.CLIENTS,
                        rewired(Component.passThrough(
                                RouteStep.CLIENTS, ComponentKind.OTHER, Component.SERVERS_MAX, List.of())));
        var parts = new LinkedHashMap<>(design.components());
        parts.put(RouteStep.CLIENTS, clients);
        return enteringAt(RouteStep.CLIENTS, design.withParts(parts));
    }

    private Architecture enteringAt(String entry, Architecture design) {
        return design.withRequests(type -> type.name().equals(request) ? type.enteringAt(entry) : type);
    }

    /// Moves the first step that the request can have got to.
    private boolean takeOne(List<RouteStep> steps, boolean isBackground) {
        for (RouteStep step : steps) {
            boolean isFetch = isFetch(step, isBackground);
            boolean follows = isBackground
                    ? fetchers.contains(step.from()) || written.contains(step.from())
                    : reached.contains(step.from());
            if (isFetch || follows) {
                steps.remove(step);
                take(isFetch ? RouteStep.plain(step.to(), step.from()) : step, isFetch || isBackground);
                return true;
            }
        }
        return false;
    }

    private boolean isFetch(RouteStep step, boolean isBackground) {
        if (!step.reads()
                || step.given()
                || !written.contains(step.to())
                || step.from().equals(RouteStep.CLIENTS)
                || isRare.test(step.from())) {
            return false;
        }
        boolean hasWork = isBackground ? fetchers.contains(step.from()) : reached.contains(step.from());
        return !hasWork || kind(step.to()) == ComponentKind.QUEUE;
    }

    private void take(RouteStep step, boolean isFetched) {
        RouteStep taken =
                step.onMiss() ? lastCacheOf(step.from()).map(step::afterMissIn).orElse(step) : step;
        if (wired.stream().noneMatch(taken::hasSameEnds)) {
            wired.add(taken);
        }
        reached.add(step.to());
        if (step.writes() || kind(step.to()) == ComponentKind.QUEUE) {
            written.add(step.to());
        }
        if (isFetched && !DataFlow.keepsData(kind(step.to()))) {
            fetchers.add(step.to());
        }
    }

    /// The simulator has the cache make the call that follows a miss.
    private Optional<String> lastCacheOf(String caller) {
        Optional<String> cache = wired.reversed().stream()
                .filter(step ->
                        step.from().equals(caller) && step.reads() && ComponentServiceTimes.isCache(kind(step.to())))
                .map(RouteStep::to)
                .findFirst();
        // A second cache that's asked after a miss in the first takes its place.
        return cache.map(first -> wired.stream()
                        .anyMatch(step -> step.from().equals(first) && ComponentServiceTimes.isCache(kind(step.to())))
                ? lastCacheOf(first).orElse(first)
                : first);
    }

    private Component rewired(Component part) {
        boolean isCache = ComponentServiceTimes.isCache(kind(part.name()));
        List<CallStep> steps = new ArrayList<>();
        for (RouteStep step : wired) {
            boolean fillsAfterMiss =
                    isCache && step.onMiss() && step.writes() && ComponentServiceTimes.isCache(kind(step.to()));
            if (step.from().equals(part.name()) && !fillsAfterMiss && !step.to().equals(part.name())) {
                CallStep call = call(step);
                if (!steps.contains(call)) {
                    steps.add(call);
                }
            }
        }
        // A cache's calls are its misses, whichever list they're in.
        List<CallStep> all = Stream.of(part.calls(), part.misses(), steps)
                .flatMap(List::stream)
                .toList();
        return part.withSteps(all, List.of());
    }

    /// Keeps the settings of the arrow, if there is one.
    private CallStep call(RouteStep step) {
        CallStep call = find(guessed, step, false)
                .filter(it -> it.calls().size() == 1 ? it.calls().getFirst().times() > 0 : isBalanced(it))
                .orElseGet(() -> find(drawn, step, true)
                        .flatMap(it -> it.calls().stream()
                                .filter(each -> each.to().equals(step.to()))
                                .findFirst())
                        .filter(it -> it.share() > 0)
                        .orElse(Call.to(step.to())));
        ComponentKind caller = kind(step.from());
        boolean isFeed = caller == ComponentKind.QUEUE
                || caller.isDurable()
                || (caller == ComponentKind.CACHE && !DataFlow.keepsData(kind(step.to())) && !step.onMiss());
        return call.map(each -> each.only(request)
                .unresolved()
                .withWaiting(each.waits() && !isFeed)
                .withWrite(each.write() || (step.writes() && !step.reads())));
    }

    /// Whether a choice is among copies of one part, so that naming one of them means all.
    private boolean isBalanced(CallStep choice) {
        return choice.calls().stream()
                .allMatch(call -> kind(call.to()).isProgram() || kind(call.to()) == ComponentKind.EXTERNAL);
    }

    private Optional<CallStep> find(Architecture design, RouteStep step, boolean forAny) {
        return Optional.ofNullable(design.components().get(step.from())).stream()
                .flatMap(part -> Stream.concat(part.calls().stream(), part.misses().stream()))
                .filter(each -> each.calls().stream()
                        .anyMatch(call -> call.to().equals(step.to()) && (forAny || call.isFor(request))))
                .findFirst();
    }

    private ComponentKind kind(String part) {
        return Optional.ofNullable(guessed.components().get(part))
                .map(CandidateDesign::kind)
                .orElse(ComponentKind.OTHER);
    }
}
