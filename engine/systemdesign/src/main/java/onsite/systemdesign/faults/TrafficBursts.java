package onsite.systemdesign.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;
import onsite.simulation.design.ScheduledChange;
import onsite.systemdesign.DeepDiveQuestion.Event;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.InjectedFault.Burst;

/// Applies a deep dive's extra load to a design, either all at once or over some time.
public final class TrafficBursts {
    /// The duration of a burst when there are no workers to queue it for.
    private static final double BURST_SECONDS = 5;

    private TrafficBursts() {}

    /// Sends a burst of jobs to the least busy workers that do this request type's job, or the first of several
    /// stages. Without workers, it arrives as ordinary requests.
    static InjectedFault instant(Event event, Architecture design, DesignInterview interview, double jobs) {
        RequestKind kind = requestKindOf(event, design);
        if (event.unless().isPresent() && merges(design)) {
            return InjectedFault.none(design);
        }
        OfferedLoad demand = OfferedLoad.of(design, kind.name());
        List<RequestPathRequirement> needs = interview.requests().stream()
                .filter(type -> type.id().equals(kind.name()))
                .flatMap(type -> type.needs().stream())
                .filter(need -> need.timing() == RequestPathRequirement.Timing.LATER)
                .toList();
        Optional<Component> workers = demand.callersFirst().stream()
                .filter(each -> CandidateDesign.kind(each) == ComponentKind.WORKER && demand.rate(each.name()) > 0)
                .filter(each -> event.of().isEmpty() || needs.stream().anyMatch(need -> worksOn(need, each, design)))
                .min(Comparator.comparingDouble(
                        each -> Math.rint(1e6 * demand.rate(each.name()) / DesignSimulator.rate(kind))));
        if (workers.isEmpty()) {
            double factor = 1 + jobs / BURST_SECONDS / DesignSimulator.rate(kind);
            return InjectedFault.none(design.withRequests(each -> each.equals(kind) ? each.times(factor) : each));
        }
        // The simulation treats extra jobs as the first request type.
        List<RequestKind> requests = new ArrayList<>(design.requests());
        requests.remove(kind);
        requests.addFirst(kind);
        return new InjectedFault(
                new Architecture(requests, design.components(), List.of(), 0, 1, 1, Optional.empty(), 1),
                List.of(),
                Optional.of(new Burst(workers.get().name(), (int) Math.round(jobs), event.bulk())));
    }

    private static RequestKind requestKindOf(Event event, Architecture design) {
        return design.requests().stream()
                .filter(each -> event.of().equals(Optional.of(each.name())))
                .findFirst()
                .orElse(design.requests().getLast());
    }

    /// The extra traffic of a burst that `lasts`, which arrives through the entry.
    ///
    /// @param at seconds until it starts
    public static Optional<ScheduledChange.Traffic> sustained(
            Event event, Architecture design, DesignInterview interview, ScaleParameters scale, double at) {
        if (event.add().isEmpty() || event.lasts().isEmpty()) {
            return Optional.empty();
        }
        RequestKind kind = requestKindOf(event, design);
        double extraPerSecond = interview.value(event.add().get(), scale) / event.duration();
        double factor = 1 + extraPerSecond / DesignSimulator.rate(kind);
        return Optional.of(new ScheduledChange.Traffic(at, event.duration(), factor, Set.of(kind.name())));
    }

    /// Whether these workers are the end of a requirement's path, or lead to it.
    private static boolean worksOn(RequestPathRequirement need, Component workers, Architecture design) {
        Set<ComponentKind> ends = RequestPathRequirement.kinds(need.path().getLast());
        return CandidateDesign.reachable(design, workers.name()).stream()
                .flatMap(each ->
                        Stream.concat(Stream.of(each), each.allCalls().map(call -> design.component(call.to()))))
                .anyMatch(each -> ends.contains(CandidateDesign.kind(each)));
    }

    /// Whether a service merges two sources on nearly every read. A cache and its backing database count as one
    /// source.
    private static boolean merges(Architecture design) {
        OfferedLoad demand = OfferedLoad.of(design);
        RequestKind reads = design.requests().getFirst();
        Set<ComponentKind> kinds = RequestPathRequirement.kinds("cache or memory or database");
        for (Component service : design.components().values()) {
            List<Component> sources = service.calls().stream()
                    .flatMap(step -> step.calls().stream())
                    .filter(call -> call.isFor(reads.name()) && call.waits())
                    .filter(call -> demand.rate(call) > 0.9 * DesignSimulator.rate(reads))
                    .map(call -> design.component(call.to()))
                    .filter(to -> kinds.contains(CandidateDesign.kind(to)))
                    .distinct()
                    .toList();
            List<String> behind =
                    sources.stream().flatMap(Component::allCalls).map(Call::to).toList();
            if (sources.stream().filter(it -> !behind.contains(it.name())).count() >= 2) {
                return true;
            }
        }
        return false;
    }
}
