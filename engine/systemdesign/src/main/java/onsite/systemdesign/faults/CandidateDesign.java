package onsite.systemdesign.faults;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.catalog.yaml.ErrorSink;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Deployment;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;
import onsite.simulation.design.RetryPolicy;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ServiceObjective;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.routes.DrawingConventions;
import onsite.systemdesign.routes.StatedRoutes;
import onsite.systemdesign.routes.UnderstoodDesign;

/// A candidate's design, normalized for simulation. The candidate chooses the components, machine counts and calls.
/// Load, latencies, prices and cache hit rates are the interview's: see [ComponentFigures].
///
/// @param unmet the requirements that the design misses
/// @param readings sentences about the arrows and assumptions that weren't taken literally
/// @param bypassed the parts behind an arrow that none of the interview's requests take
/// @param elastic the parts that Onsite has sized. Like managed services, they have spares
public record CandidateDesign(
        Architecture architecture,
        List<RequestPathRequirement> unmet,
        List<String> readings,
        Set<String> bypassed,
        Set<String> elastic) {
    /// The shortest client timeout. Without one, hanging requests wouldn't count as failed.
    public static final double CLIENT_TIMEOUT_SECONDS = 2;

    private static final int PARTS_MAX = 60;

    /// Calls per request, on average. With more, a slice would have too few requests to measure.
    private static final double CALLS_MAX = 1_000;

    /// Below this, any number of calls per request can run.
    private static final double CALLS_PER_SECOND_MAX = 3e6;

    public CandidateDesign {
        unmet = List.copyOf(unmet);
        readings = List.copyOf(readings);
        bypassed = Set.copyOf(bypassed);
        elastic = Set.copyOf(elastic);
    }

    /// Reads a drawing that nobody has said anything about.
    ///
    /// @return empty if the text is invalid
    public static Optional<CandidateDesign> read(
            String text, DesignInterview interview, ScaleParameters scale, ErrorSink mistakes) {
        return UnderstoodDesign.of(text, StatedRoutes.NONE, interview, scale, mistakes)
                .map(UnderstoodDesign::design);
    }

    /// The parts and arrows as they're written. Empty if the text is invalid.
    public static Optional<Architecture> sketch(
            String text, DesignInterview interview, ScaleParameters scale, ErrorSink mistakes) {
        Optional<Architecture> sketch =
                ArchitectureFile.sketch(text, List.copyOf(interview.rates(scale).keySet()), mistakes);
        if (sketch.filter(it -> it.components().size() > PARTS_MAX).isPresent()) {
            mistakes.at(0, "there are more than " + PARTS_MAX + " parts: merge some");
            return Optional.empty();
        }
        return sketch;
    }

    /// Reports a design that makes too many calls to simulate.
    public boolean canRun(DesignInterview interview, ScaleParameters scale, ErrorSink mistakes) {
        if (OfferedLoad.of(architecture).total() > Math.max(CALLS_PER_SECOND_MAX, CALLS_MAX * interview.load(scale))) {
            mistakes.at(0, "this makes over 1,000 calls for each request: repeat calls less often");
            return false;
        }
        return true;
    }

    /// A copy that also misses these requirements.
    public CandidateDesign missing(List<RequestPathRequirement> more) {
        return new CandidateDesign(
                architecture,
                Stream.concat(unmet.stream(), more.stream()).distinct().toList(),
                readings,
                bypassed,
                elastic);
    }

    public CandidateDesign withElastic(Set<String> parts) {
        return new CandidateDesign(architecture, unmet, readings, bypassed, parts);
    }

    public static CandidateDesign of(
            DrawingConventions.Reading reading, DesignInterview interview, ScaleParameters scale) {
        Map<String, Double> rates = interview.rates(scale);
        Architecture sketch = reading.design();
        Optional<ServiceObjective> latency = interview.objectives().of(ServiceObjective.Measure.LATENCY);
        double timeout = Math.max(
                CLIENT_TIMEOUT_SECONDS, latency.map(it -> 2 * it.limit(scale)).orElse(0.0));
        Architecture design = sketch.withRequests(
                kind -> kind.times(rates.getOrDefault(kind.name(), 0.0)).with(RetryPolicy.ENDLESS.within(timeout)));
        for (Component each : sketch.components().values()) {
            design = design.with(StandardComponents.of(each, sketch, interview.speeds()));
        }
        // A second in-process cache holds the same hot values as the first, so it gets no hits.
        for (String name : behind(design, Set.of(ComponentKind.MEMORY))) {
            Component each = design.component(name);
            if (kind(each) == ComponentKind.MEMORY && each.cache().isPresent()) {
                design = design.with(each.with(new CacheModel.Hits(0)));
            }
        }
        design = RepeatedEffects.assigned(CallsByRequestType.split(design, rates), interview);
        design = StandardComponents.deployed(design, interview, scale);
        List<RequestPathRequirement> unmet = new ArrayList<>();
        for (int i = 0; i < interview.requests().size(); i++) {
            RequestType type = interview.requests().get(i);
            RequestKind request = design.requests().get(i);
            for (RequestPathRequirement need : type.needs()) {
                var reach = new RequestPathCheck(design, request, need);
                double machines =
                        need.machines().map(it -> interview.value(it, scale)).orElse(0.0);
                if (!reach.isMet()
                        || reach.machines() < machines
                        || !new RequestPathCheck(inTime(design, need, interview, scale), request, need).isMet()) {
                    unmet.add(need);
                }
                design = reach.enforced(type.writes());
            }
        }
        RepeatedEffects.failover(design, interview).ifPresent(unmet::add);
        // Writes now go through caches, so there may be more load to size for.
        return new CandidateDesign(
                StandardComponents.deployed(design, interview, scale),
                unmet,
                Stream.concat(reading.remarks().stream(), cappedAssumptions(design, interview))
                        .toList(),
                reading.bypassed(),
                Set.of());
    }

    private static Stream<String> cappedAssumptions(Architecture design, DesignInterview interview) {
        return design.components().values().stream()
                .filter(part -> ComponentFigures.of(
                                kind(part), part.assumptions(), part.cache().isPresent(), interview.speeds())
                        .isCapped())
                .map(part -> "Your figures for %s are too optimistic, so Onsite capped them. %s"
                        .formatted(MetricFormat.label(part.name()), SimulationRemarks.assumptions(part)));
    }

    /// Sentences about how the drawing was read, and what isn't simulated.
    public List<String> remarks() {
        return Stream.concat(readings.stream(), SimulationRemarks.of(RunSize.atPeak(architecture)).stream())
                .toList();
    }

    /// Sentences about a part's speed, capacity and price; empty if there's no such part.
    public String assumptions(String part) {
        return Optional.ofNullable(architecture.components().get(part))
                .map(SimulationRemarks::assumptions)
                .orElse("");
    }

    /// Keeps the calls that are early enough for a requirement. A run can't tell which background work a hang holds
    /// up, so a path for that fault has to avoid it.
    private static Architecture inTime(
            Architecture whole, RequestPathRequirement need, DesignInterview interview, ScaleParameters scale) {
        Architecture design = need.before()
                .map(kinds -> StalledCalls.before(RequestPathRequirement.kinds(kinds), whole))
                .orElse(whole);
        if (need.timing() != RequestPathRequirement.Timing.LATER) {
            return design;
        }
        return need.costs()
                .flatMap(interview::dive)
                .flatMap(DeepDiveQuestion::event)
                .filter(event -> event.lasts().isEmpty())
                .map(event -> FaultFactory.of(event, design, interview, scale))
                .filter(InjectedFault::hangs)
                .map(StalledCalls::during)
                .orElse(design);
    }

    /// Keeps only the calls whose failure fails a request or loses background work.
    static Architecture withoutOptionalCalls(Architecture design) {
        Architecture required = design;
        for (Component each : design.components().values()) {
            required = required.with(each.withCalls(call -> call.patience().required() ? call : call.withShare(0)));
        }
        return required;
    }

    /// This part, and those that a call to it can reach, callers first.
    public static List<Component> reachable(Architecture design, String name) {
        Set<String> reached = new LinkedHashSet<>();
        var open = new ArrayDeque<>(List.of(name));
        while (!open.isEmpty()) {
            String next = open.remove();
            if (reached.add(next)) {
                design.component(next).onwardCalls().forEach(call -> open.add(call.to()));
            }
        }
        return reached.stream().map(design::component).toList();
    }

    public static ComponentKind kind(Component component) {
        return component.kind().orElse(component.cache().isPresent() ? ComponentKind.CACHE : ComponentKind.SERVICE);
    }

    /// Returns the names of the components downstream of any component of these kinds.
    static Set<String> behind(Architecture design, Set<ComponentKind> kinds) {
        Set<String> behind = new HashSet<>();
        for (Component each : OfferedLoad.of(design).callersFirst()) {
            if (kinds.contains(kind(each)) || behind.contains(each.name())) {
                each.onwardCalls().forEach(call -> behind.add(call.to()));
            }
        }
        return behind;
    }

    /// Dollars per month.
    public double cost() {
        return architecture.cost().orElse(0.0);
    }

    /// Explains how a run's capacity follows from the bottleneck's speed. Empty if the bottleneck has changed since
    /// then.
    public Optional<String> limit(SimulationOutcome run) {
        Component part = architecture.components().get(run.bottleneck());
        if (part == null || part.cost().orElse(0.0) == 0) {
            return Optional.empty();
        }
        String name = MetricFormat.label(part.name());
        if (part.deployment() instanceof Deployment.Managed) {
            boolean isThrottled = run.capacity() < run.load();
            return isThrottled ? Optional.of(name + " is throttled. " + assumptions(part.name())) : Optional.empty();
        }
        if (part.deployment() instanceof Deployment.Cluster cluster) {
            OfferedLoad load = OfferedLoad.of(architecture);
            return Optional.of("The busiest shard of %s gets %s requests a second, including %s writes. %s"
                    .formatted(
                            name,
                            MetricFormat.count(cluster.busiestShare() * load.rate(part.name())),
                            MetricFormat.count(cluster.busiestShare() * load.writeRate(part.name())),
                            assumptions(part.name())));
        }
        double one = part.slots() / part.service().mean();
        double all = part.servers() / part.service().mean();
        double calls = OfferedLoad.of(architecture).rate(part.name()) / DesignSimulator.load(architecture);
        if (Math.abs(all / calls / run.capacity() - 1) > 0.02) {
            if (!part.blocking()) {
                return Optional.empty();
            }
            return Optional.of(name
                    + " blocks while it waits for other parts, so it serves fewer requests than its speed suggests.");
        }
        String gets = Math.abs(calls - 1) < 0.005
                ? "every request reaches it once"
                : calls < 1
                        ? MetricFormat.share(calls).toLowerCase(Locale.ROOT) + " of requests reach it"
                        : "each request reaches it " + Quantity.of(calls) + " times";
        return Optional.of("In this system, one machine of %s serves %s/s. It has %s, and %s."
                .formatted(name, Quantity.of(one), Quantity.of(all / one), gets));
    }

    /// Returns the names of unconnected components, and of CDNs and load balancers with no backend.
    public List<String> idle() {
        Set<String> called = new HashSet<>();
        architecture.requests().forEach(kind -> called.add(kind.entry()));
        architecture.components().values().stream().flatMap(Component::allCalls).forEach(call -> {
            called.add(call.to());
            call.patience().fallback().ifPresent(called::add);
        });
        return architecture.components().values().stream()
                .filter(each -> each.allCalls().findAny().isEmpty() && !each.is(ComponentKind.OTHER))
                .filter(each -> !bypassed.contains(each.name()))
                .filter(each -> !called.contains(each.name())
                        || kind(each) == ComponentKind.CDN
                        || kind(each) == ComponentKind.BALANCER)
                .map(Component::name)
                .toList();
    }

    /// Returns the first unmet requirement without which the design doesn't work.
    public Optional<RequestPathRequirement> broken() {
        return unmet.stream().filter(RequestPathRequirement::isVital).findFirst();
    }

    /// Returns the interviewer's hint about a missing component after a run, or an empty string.
    ///
    /// @param dive empty for the peak-load run, after which any missing component gets a hint
    public String hint(Optional<DeepDiveQuestion> dive) {
        return missing(dive).map(RequestPathRequirement::hint).orElse("");
    }

    /// Like [#hint], but only asks about the requirement, and doesn't say how to meet it.
    public String question(Optional<DeepDiveQuestion> dive) {
        return missing(dive)
                .map(need -> "How does your drawing meet “" + need.says() + "”?")
                .orElse("");
    }

    private Optional<RequestPathRequirement> missing(Optional<DeepDiveQuestion> dive) {
        return broken().or(() ->
                dive.isPresent() ? unmet(dive.get().id()) : unmet.stream().findFirst());
    }

    /// Returns the first unmet requirement that fails this deep dive.
    public Optional<RequestPathRequirement> unmet(String dive) {
        return unmet.stream()
                .filter(need -> need.costs().equals(Optional.of(dive)))
                .findFirst();
    }
}
