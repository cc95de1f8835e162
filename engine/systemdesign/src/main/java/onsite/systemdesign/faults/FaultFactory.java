package onsite.systemdesign.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.ComponentOverrides;
import onsite.simulation.design.Deployment;
import onsite.simulation.design.Distribution;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;
import onsite.systemdesign.DeepDiveQuestion.Event;
import onsite.systemdesign.DeepDiveQuestion.Setting;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.InjectedFault.Hit;

/// Turns a deep dive's event into an [InjectedFault]. Targets are chosen by kind and position, never by name.
public final class FaultFactory {
    private FaultFactory() {}

    public static InjectedFault of(Event event, Architecture design, DesignInterview interview, ScaleParameters scale) {
        if (event.add().isPresent() && event.lasts().isEmpty()) {
            return TrafficBursts.instant(
                    event, design, interview, interview.value(event.add().get(), scale));
        }
        if (event.set().isEmpty()) {
            return InjectedFault.none(design);
        }
        if (killsCaches(event)) {
            Optional<Component> standIn = FallbackFaultTarget.forCache(design);
            if (standIn.isPresent()) {
                return machineLost(design, standIn.get());
            }
        }
        Setting set = event.set().get();
        ComponentKind kind = CandidateDesign.kind(
                interview.reference().architecture().component(event.component().orElseThrow()));
        Set<ComponentKind> kinds =
                new HashSet<>(event.also().map(RequestPathRequirement::kinds).orElse(Set.of()));
        kinds.add(kind);
        OfferedLoad demand =
                event.of().map(type -> OfferedLoad.of(design, type)).orElseGet(() -> OfferedLoad.of(design));
        Predicate<Component> used = each -> demand.rate(each.name()) > 0;
        if (set.slower().isPresent()) {
            List<Component> slow = parts(design, used.and(each -> kinds.contains(CandidateDesign.kind(each))));
            return slowed(design, slow, set.slower().get(), event.share());
        }
        if (set.hits().isPresent()) {
            return emptied(design, kinds, set.errors().isPresent());
        }
        if (set.errors().isPresent()) {
            return lostNode(design, set.errors().get());
        }
        return set.servers().equals(Optional.of(0))
                ? hung(design, kinds, used)
                : hotKey(design, event.share().orElse(0.5));
    }

    /// False for a question about retries, whose caches died in an earlier one.
    public static boolean killsCaches(Event event) {
        return event.retries().isEmpty()
                && event.set()
                        .filter(set -> set.hits().isPresent() && set.errors().isPresent())
                        .isPresent();
    }

    private static List<Component> parts(Architecture design, Predicate<Component> which) {
        return design.components().values().stream().filter(which).toList();
    }

    private static ComponentOverrides hits(double share) {
        return new ComponentOverrides(
                Optional.of(share), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static ComponentOverrides errors(double share) {
        return new ComponentOverrides(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(share));
    }

    /// Kills one machine of a component.
    static InjectedFault machineLost(Architecture design, Component part) {
        if (part.deployment() instanceof Deployment.Managed) {
            return InjectedFault.none(design);
        }
        if (hasUnreplicatedShards(part)) {
            double lost = 1.0 / part.machines();
            ComponentOverrides settings = part.cache().orElse(null) instanceof CacheModel.Hits usual
                    ? hits(usual.share() * (1 - lost))
                    : errors(lost);
            return new InjectedFault(design, List.of(new Hit(part.name(), settings)), Optional.empty());
        }
        int left = (int) ((long) part.servers() * (part.machines() - 1) / part.machines());
        ComponentOverrides settings = left > 0 ? InjectedFault.servers(left, part.queue()) : outage(part);
        return new InjectedFault(design, List.of(new Hit(part.name(), settings)), Optional.empty());
    }

    /// Whether a lost machine takes its share of the data with it.
    static boolean hasUnreplicatedShards(Component part) {
        return part.deployment() instanceof Deployment.Cluster cluster
                && cluster.replicas() == 0
                && !CandidateDesign.kind(part).isProgram();
    }

    /// The machines that have one key.
    private static int copies(Component part) {
        return part.deployment() instanceof Deployment.Cluster cluster ? 1 + cluster.replicas() : 1;
    }

    /// A cache with a backing store misses every time. Anything else fails.
    private static ComponentOverrides outage(Component part) {
        return part.cache().isPresent() ? hits(0) : errors(1);
    }

    /// Flushes caches. In a multi-tier CDN, only the edge is flushed.
    ///
    /// @param dead whether caches without a backing store fail
    private static InjectedFault emptied(Architecture design, Set<ComponentKind> kinds, boolean dead) {
        Set<String> shields = CandidateDesign.behind(design, Set.of(ComponentKind.CDN));
        List<Hit> hit = parts(design, each -> kinds.contains(CandidateDesign.kind(each))).stream()
                .filter(each -> CandidateDesign.kind(each) != ComponentKind.CDN || !shields.contains(each.name()))
                .filter(each -> dead || each.cache().isPresent())
                .map(each -> new Hit(each.name(), outage(each)))
                .toList();
        return new InjectedFault(design, hit, Optional.empty());
    }

    /// Hangs the components of these kinds. For a counter store, prefers a cache without a backing store, then any
    /// cache, then a database.
    private static InjectedFault hung(Architecture design, Set<ComponentKind> kinds, Predicate<Component> used) {
        Predicate<Component> same = each -> kinds.contains(CandidateDesign.kind(each));
        List<Component> hung =
                parts(design, same.and(each -> each.cache().isEmpty()).and(used));
        if (hung.isEmpty()) {
            hung = parts(design, same.and(used));
        }
        if (hung.isEmpty() && kinds.contains(ComponentKind.CACHE)) {
            hung = parts(design, used.and(each -> CandidateDesign.kind(each) == ComponentKind.DATABASE));
        }
        return new InjectedFault(
                design,
                hung.stream()
                        .map(each -> new Hit(each.name(), InjectedFault.servers(0, Component.UNLIMITED)))
                        .toList(),
                Optional.empty());
    }

    /// Slows down every call to these parts, or a share of them.
    private static InjectedFault slowed(
            Architecture design, List<Component> parts, double times, Optional<Double> share) {
        List<Hit> hit = new ArrayList<>();
        for (Component each : parts) {
            Distribution slow =
                    new Distribution.Exponential(times * each.service().mean());
            if (share.isPresent()) {
                slow = new Distribution.Mixture(each.service(), share.get(), slow);
            }
            hit.add(new Hit(each.name(), serviceTime(slow)));
        }
        return new InjectedFault(design, hit, Optional.empty());
    }

    private static ComponentOverrides serviceTime(Distribution time) {
        return new ComponentOverrides(
                Optional.empty(), Optional.empty(), Optional.of(time), Optional.empty(), Optional.empty());
    }

    private static Optional<Component> busiestCache(Architecture design, Predicate<Component> which) {
        OfferedLoad demand = OfferedLoad.of(design);
        return parts(
                        design,
                        each -> CandidateDesign.kind(each) == ComponentKind.CACHE
                                && each.cache().isPresent())
                .stream()
                .filter(which)
                .max(Comparator.comparingDouble(each -> demand.rate(each.name())));
    }

    /// Drops a share of the busiest cache's keys. Callers use their fallback for these keys, or see misses if they
    /// have none.
    private static InjectedFault lostNode(Architecture design, double share) {
        Optional<Component> found = busiestCache(design, _ -> true);
        if (found.isEmpty()) {
            return InjectedFault.none(design);
        }
        String name = found.get().name();
        if (copies(found.get()) > 1) {
            // Replicas still have the keys, so only capacity is lost.
            int left = (int) Math.ceil((1 - share) * found.get().servers());
            return new InjectedFault(
                    design,
                    List.of(new Hit(
                            name, InjectedFault.servers(left, found.get().queue()))),
                    Optional.empty());
        }
        Optional<String> fallback = design.components().values().stream()
                .flatMap(Component::allCalls)
                .filter(call -> call.to().equals(name))
                .flatMap(call -> call.patience().fallback().stream())
                .findFirst();
        Architecture changed = design;
        for (Component each : design.components().values()) {
            changed = changed.with(each.withCalls(
                    call -> call.to().equals(name) && call.patience().fallback().isEmpty()
                            ? call.with(call.patience()
                                    .failing(fallback, call.patience().required()))
                            : call));
        }
        double hits = found.get().cache().orElseThrow() instanceof CacheModel.Hits it ? it.share() : 0;
        ComponentOverrides settings = fallback.isPresent() ? errors(share) : hits(hits * (1 - share));
        return new InjectedFault(changed, List.of(new Hit(name, settings)), Optional.empty());
    }

    /// Sends a share of the reads to one key, on one machine of a cache or of its [FallbackFaultTarget]. An in-process
    /// cache in front absorbs these reads.
    private static InjectedFault hotKey(Architecture design, double share) {
        Set<String> spared = CandidateDesign.behind(design, Set.of(ComponentKind.MEMORY));
        Predicate<Component> exposed = each -> !spared.contains(each.name()) && each.machines() > copies(each);
        String reads = design.requests().getFirst().name();
        Architecture reading =
                design.withRequests(type -> type.times(type.name().equals(reads) ? 1 : 0));
        Optional<Component> found =
                FallbackFaultTarget.forCache(reading).filter(exposed).or(() -> busiestCache(reading, exposed));
        if (found.isEmpty()) {
            return InjectedFault.none(design);
        }
        Component cache = found.get().with(Deployment.MACHINES);
        Call hot = Call.to(cache.name() + InjectedFault.HOT);
        Call others = Call.to(cache.name() + InjectedFault.OTHERS);
        List<CallStep> steps = new ArrayList<>();
        steps.add(new CallStep.Choice(List.of(hot.withShare(share), others.withShare(1 - share)), false)
                .map(call -> call.only(reads)));
        for (RequestKind kind : design.requests().subList(1, design.requests().size())) {
            boolean writes = design.components().values().stream()
                    .flatMap(Component::allCalls)
                    .anyMatch(it -> it.to().equals(cache.name()) && it.isFor(kind.name()) && it.write());
            steps.add(others.only(kind.name()).withWrite(writes));
        }
        Component router = Component.passThrough(cache.name(), ComponentKind.POOL, Component.UNLIMITED, steps);
        int slots = CandidateDesign.kind(cache).slots() * copies(found.get());
        Component one = cache.named(hot.to()).withServers(slots);
        return InjectedFault.none(design.with(router)
                .with(one.cache().isPresent() ? one.with(new CacheModel.Hits(1)) : one)
                .with(cache.named(others.to()).withServers(cache.servers() - slots)));
    }
}
