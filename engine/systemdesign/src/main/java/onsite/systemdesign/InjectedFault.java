package onsite.systemdesign;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.ComponentOverrides;
import onsite.simulation.design.Distribution;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;
import onsite.simulation.design.RetryPolicy;
import onsite.simulation.design.ScheduledChange;
import onsite.systemdesign.DeepDiveQuestion.Event;
import onsite.systemdesign.DeepDiveQuestion.Setting;

/// A deep dive's event, applied to one design. Targets are chosen by kind and position, never by name.
///
/// @param design the architecture at the start of the run
/// @param hit the components that change during the run
/// @param burst extra jobs for one component
record InjectedFault(Architecture design, List<Hit> hit, Optional<Burst> burst) {
    /// Name suffix of the cache shard that holds the hot key.
    static final String HOT = " (hot)";

    static final String OTHERS = " (others)";

    /// The duration of a burst when there are no workers to queue it for.
    private static final double BURST_SECONDS = 5;

    record Hit(String component, ComponentOverrides settings) {}

    /// @param bulk whether requests of the burst's type, the design's first, may take any time to finish
    record Burst(String component, int jobs, boolean bulk) {}

    static InjectedFault none(Architecture design) {
        return new InjectedFault(design, List.of(), Optional.empty());
    }

    static InjectedFault of(Event event, Architecture design, DesignInterview interview, ScaleParameters scale) {
        if (event.add().isPresent() && event.lasts().isEmpty()) {
            return burst(event, design, interview, interview.value(event.add().get(), scale));
        }
        if (event.set().isEmpty()) {
            return none(design);
        }
        Optional<Component> standIn = FallbackFaultTarget.forCache(design).filter(_ -> killsCaches(event));
        if (standIn.isPresent()) {
            return machineLost(design, standIn.get());
        }
        Setting set = event.set().get();
        ComponentKind kind = CandidateDesign.kind(
                interview.reference().architecture().component(event.component().orElseThrow()));
        Set<ComponentKind> kinds =
                new HashSet<>(event.also().map(RequestPathRequirement::kinds).orElse(Set.of()));
        kinds.add(kind);
        OfferedLoad demand = event.of().map(type -> demand(design, type)).orElseGet(() -> OfferedLoad.of(design));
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

    static boolean killsCaches(Event event) {
        return event.set()
                .filter(set -> set.hits().isPresent() && set.errors().isPresent())
                .isPresent();
    }

    /// Returns the design with all changes applied.
    Architecture afterward() {
        Architecture changed = design;
        for (Hit each : hit) {
            changed = changed.with(each.settings().appliedTo(changed.component(each.component())));
        }
        return changed;
    }

    /// Returns the design with room for everything that piles up in a hung part. Otherwise, it would reject new
    /// requests when it comes back.
    Architecture withRoomToCatchUp() {
        Architecture changed = design;
        for (Hit each : hangs() ? hit : List.<Hit>of()) {
            Component part = design.component(each.component());
            changed = changed.with(servers(part.servers(), Component.UNLIMITED).appliedTo(part));
        }
        return changed;
    }

    boolean hangs() {
        return hit.stream().anyMatch(each -> each.settings().servers().equals(Optional.of(0)));
    }

    private static List<Component> parts(Architecture design, Predicate<Component> which) {
        return design.components().values().stream().filter(which).toList();
    }

    /// The load that one type of request causes.
    static OfferedLoad demand(Architecture design, String type) {
        return OfferedLoad.of(design.withRequests(each -> each.times(each.name().equals(type) ? 1 : 0)));
    }

    /// Seconds.
    double clientTimeout() {
        return design.requests().getFirst().patience().timeout();
    }

    private static ComponentOverrides hits(double share) {
        return new ComponentOverrides(
                Optional.of(share), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static ComponentOverrides errors(double share) {
        return new ComponentOverrides(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(share));
    }

    private static ComponentOverrides servers(int servers, int waiting) {
        return new ComponentOverrides(
                Optional.empty(), Optional.of(servers), Optional.empty(), Optional.of(waiting), Optional.empty());
    }

    /// Kills one machine of a component.
    static InjectedFault machineLost(Architecture design, Component part) {
        int left = (int) ((long) part.servers() * (part.machines() - 1) / part.machines());
        ComponentOverrides settings =
                left > 0 ? servers(left, part.queue()) : part.cache().isPresent() ? hits(0) : errors(1);
        return new InjectedFault(design, List.of(new Hit(part.name(), settings)), Optional.empty());
    }

    /// Flushes caches. In a multi-tier CDN, only the edge is flushed.
    ///
    /// @param dead whether caches without a backing store fail
    private static InjectedFault emptied(Architecture design, Set<ComponentKind> kinds, boolean dead) {
        Set<String> shields = CandidateDesign.behind(design, Set.of(ComponentKind.CDN));
        List<Hit> hit = parts(design, each -> kinds.contains(CandidateDesign.kind(each))).stream()
                .filter(each -> CandidateDesign.kind(each) != ComponentKind.CDN || !shields.contains(each.name()))
                .filter(each -> dead || each.cache().isPresent())
                .map(each -> new Hit(each.name(), each.cache().isPresent() ? hits(0) : errors(1)))
                .toList();
        return new InjectedFault(design, hit, Optional.empty());
    }

    /// Hangs the components of these kinds. For a counter store, prefers a cache without a backing store, then any
    /// cache, then a database.
    private static InjectedFault hung(Architecture design, Set<ComponentKind> kinds, Predicate<Component> used) {
        Predicate<Component> same = each -> kinds.contains(CandidateDesign.kind(each));
        boolean isCache = kinds.contains(ComponentKind.CACHE);
        List<Component> hung = Stream.<Predicate<Component>>of(
                        same.and(each -> each.cache().isEmpty()),
                        same,
                        each -> isCache && CandidateDesign.kind(each) == ComponentKind.DATABASE)
                .map(which -> parts(design, which.and(used)))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        return new InjectedFault(
                design,
                hung.stream()
                        .map(each -> new Hit(each.name(), servers(0, Component.UNLIMITED)))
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
            hit.add(new Hit(
                    each.name(),
                    new ComponentOverrides(
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(
                                    share.isEmpty()
                                            ? slow
                                            : new Distribution.Mixture(each.service(), share.get(), slow)),
                            Optional.empty(),
                            Optional.empty())));
        }
        return new InjectedFault(design, hit, Optional.empty());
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
            return none(design);
        }
        String name = found.get().name();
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
        Predicate<Component> exposed = each -> !spared.contains(each.name()) && each.machines() > 1;
        Optional<Component> found =
                FallbackFaultTarget.forCache(design).filter(exposed).or(() -> busiestCache(design, exposed));
        if (found.isEmpty()) {
            return none(design);
        }
        Component cache = found.get();
        String reads = design.requests().getFirst().name();
        Call hot = Call.to(cache.name() + HOT);
        Call others = Call.to(cache.name() + OTHERS);
        List<CallStep> steps = new ArrayList<>();
        steps.add(new CallStep.Choice(List.of(hot.withShare(share), others.withShare(1 - share)), false)
                .map(call -> call.only(reads)));
        for (RequestKind kind : design.requests().subList(1, design.requests().size())) {
            boolean writes = design.components().values().stream()
                    .flatMap(Component::allCalls)
                    .anyMatch(it -> it.to().equals(cache.name()) && it.isFor(kind.name()) && it.write());
            steps.add(others.only(kind.name()).withWrite(writes));
        }
        var router = new Component(
                cache.name(),
                Optional.of(ComponentKind.POOL),
                Component.UNLIMITED,
                1,
                Distribution.Constant.ZERO,
                0,
                false,
                Double.POSITIVE_INFINITY,
                0,
                Optional.empty(),
                steps,
                List.of(),
                Optional.empty(),
                Optional.of(0.0));
        int slots = CandidateDesign.kind(cache).slots();
        Component one = cache.named(hot.to()).withServers(slots);
        return none(design.with(router)
                .with(one.cache().isPresent() ? one.with(new CacheModel.Hits(1)) : one)
                .with(cache.named(others.to()).withServers(cache.servers() - slots)));
    }

    /// Sends a burst of jobs to the least busy workers that do this request type's job, or the first of several
    /// stages. Without workers, it arrives
    /// as ordinary requests.
    private static InjectedFault burst(Event event, Architecture design, DesignInterview interview, double jobs) {
        RequestKind kind = burstOf(event, design);
        if (event.unless().isPresent() && merges(design)) {
            return none(design);
        }
        OfferedLoad demand = demand(design, kind.name());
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
            return none(design.withRequests(each -> each.equals(kind) ? each.times(factor) : each));
        }
        // The simulation treats extra jobs as the first request type.
        List<RequestKind> requests = new ArrayList<>(design.requests());
        requests.remove(kind);
        requests.addFirst(kind);
        return new InjectedFault(
                new Architecture(requests, design.components(), List.of(), 0, 1, 1, Optional.empty()),
                List.of(),
                Optional.of(new Burst(workers.get().name(), (int) Math.round(jobs), event.bulk())));
    }

    private static RequestKind burstOf(Event event, Architecture design) {
        return design.requests().stream()
                .filter(each -> event.of().equals(Optional.of(each.name())))
                .findFirst()
                .orElse(design.requests().getLast());
    }

    /// The extra traffic of a burst that `lasts`, which arrives through the entry.
    ///
    /// @param at seconds until it starts
    static Optional<ScheduledChange.Traffic> crowd(
            Event event, Architecture design, DesignInterview interview, ScaleParameters scale, double at) {
        RequestKind kind = burstOf(event, design);
        return event.add()
                .filter(_ -> event.lasts().isPresent())
                .map(formula -> 1 + interview.value(formula, scale) / event.duration() / DesignSimulator.rate(kind))
                .map(factor -> new ScheduledChange.Traffic(at, event.duration(), factor, Set.of(kind.name())));
    }

    /// Whether these workers are the end of a requirement's path, or lead to it.
    private static boolean worksOn(RequestPathRequirement need, Component workers, Architecture design) {
        Set<ComponentKind> ends = RequestPathRequirement.kinds(need.path().getLast());
        return CandidateDesign.reachable(design, workers.name()).stream()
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

    /// Returns this fault with clients that retry immediately.
    InjectedFault retried(int retries) {
        var patience = new RetryPolicy(
                clientTimeout(), retries, 0, false, Double.POSITIVE_INFINITY, Optional.empty(), Optional.empty(), true);
        return new InjectedFault(design.withRequests(kind -> kind.with(patience)), hit, burst);
    }
}
