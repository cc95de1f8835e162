package onsite.systemdesign.faults;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Deployment;
import onsite.simulation.design.LoadPattern;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;
import onsite.simulation.design.ScheduledChange;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.ResponseStats;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DeepDiveQuestion.Event;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ServiceObjective;

/// Simulates a [CandidateDesign] at peak load, with and without faults.
public record DesignSimulator(DesignInterview interview, ScaleParameters scale, CandidateDesign drawing) {
    /// The key of the peak run in [#measure]. The others are deep dive ids, and [#MACHINE] plus a component's name.
    public static final String PEAK = "peak";

    public static final String MACHINE = "machine of ";

    /// The share of requests that may fail while a machine is dead.
    private static final double MACHINE_ERRORS = 0.02;

    /// Skip the machine-loss run if utilization would stay below this.
    private static final double SAFE = 0.7;

    /// The share of requests that a p99 lets miss their deadline.
    private static final double LATE = 0.01;

    private static final double FOREVER = Double.POSITIVE_INFINITY;

    public static double load(Architecture design) {
        return design.requests().stream().mapToDouble(DesignSimulator::rate).sum();
    }

    static double rate(RequestKind kind) {
        return kind.load() instanceof LoadPattern.Open open ? open.rate() : 0;
    }

    public SimulationOutcome peak() {
        return run(InjectedFault.none(drawing.architecture()), 1);
    }

    /// Simulates a deep dive. Growth reuses the peak run: the busiest component at peak saturates first.
    public SimulationOutcome run(DeepDiveQuestion dive) {
        if (dive.event().isEmpty() || dive.isGrowth()) {
            return peak();
        }
        Event event = dive.event().get();
        InjectedFault fault = FaultFactory.of(event, drawing.architecture(), interview, scale);
        InjectedFault retried = event.retries().map(fault::retried).orElse(fault);
        SimulationOutcome outcome = event.lasts().isPresent()
                ? runUntilRecovered(retried, event)
                : run(retried, event.start().orElse(1.0));
        if (!FaultFactory.killsCaches(event)) {
            return outcome;
        }
        // A dead cache is simulated as one that always misses, but it shouldn't look busy.
        return outcome.withIdle(fault.hit().stream()
                .filter(hit -> hit.settings().hits().equals(Optional.of(0.0)))
                .map(InjectedFault.Hit::component)
                .toList());
    }

    /// Runs a fault that ends, and the time that the design has to catch up. Everything from its start counts.
    private SimulationOutcome runUntilRecovered(InjectedFault fault, Event event) {
        double at = event.duration() / 4;
        List<ScheduledChange> events = new ArrayList<>();
        for (InjectedFault.Hit hit : fault.hit()) {
            events.add(new ScheduledChange.Setting(at, event.duration(), hit.component(), hit.settings(), ""));
        }
        TrafficBursts.sustained(event, fault.design(), interview, scale, at).ifPresent(events::add);
        SimulationResult run = Simulation.run(
                RunSize.sliced(fault.withRoomToCatchUp().during(events, at, at + event.duration() + event.recovery())));
        PhaseReport after = run.timeline().getLast().from() < at ? run.whole() : run.between(at, FOREVER);
        SimulationOutcome outcome = outcome(InjectedFault.none(fault.design()), run, after, at);
        // Work that's still waiting at the end has no time yet, so it isn't in the percentile.
        boolean isStuck = event.done().isPresent()
                && !run.stopped()
                && run.between(at, at + event.duration()).all().unfinished()
                        > LATE * after.all().count();
        return after.all().keepsUp() && !isStuck ? outcome : outcome.withFreshness(FOREVER);
    }

    /// Runs all the simulations that `DesignMeasurement` needs for a final design.
    ///
    /// @param faults the deep dives that the candidate tried
    public Map<String, SimulationOutcome> measure(Collection<DeepDiveQuestion> faults) {
        var outcomes = new LinkedHashMap<String, SimulationOutcome>();
        SimulationOutcome peak = peak();
        outcomes.put(PEAK, peak);
        if (drawing.broken().isEmpty() && !peak.overloaded()) {
            faults.forEach(dive -> outcomes.put(dive.id(), run(dive)));
            lostMachine(peak).ifPresent(it -> outcomes.put(MACHINE + it.getKey(), it.getValue()));
        }
        return outcomes;
    }

    /// Returns the first component that can't survive losing a machine, with the outcome of that run.
    public Optional<Map.Entry<String, SimulationOutcome>> lostMachine(SimulationOutcome peak) {
        Architecture design = drawing.architecture();
        for (Component part : OfferedLoad.of(design).callersFirst()) {
            double busy = peak.busy().getOrDefault(part.name(), 0.0);
            int machines = part.machines();
            boolean hasRoom = machines > 1 && busy * machines / (machines - 1) < SAFE;
            boolean isSafe = switch (part.deployment()) {
                case Deployment.Machines _ -> hasRoom || hasDrawnReplica(part, peak);
                case Deployment.Cluster cluster -> hasRoom && cluster.replicas() > 0;
                case Deployment.Managed _, Deployment.Scheduled _ -> true;
            };
            if (part.cost().orElse(0.0) > 0 && !isSafe && !drawing.elastic().contains(part.name())) {
                SimulationOutcome outcome = run(FaultFactory.machineLost(design, part), 1);
                if (outcome.errors() > MACHINE_ERRORS
                        || (FaultFactory.hasUnreplicatedShards(part) && outcome.errors() > 0)
                        || newlyMisses(ServiceObjective.Measure.LATENCY, peak, outcome)
                        || newlyMisses(ServiceObjective.Measure.FRESHNESS, peak, outcome)) {
                    return Optional.of(Map.entry(part.name(), outcome));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isManaged(Component part) {
        return part.deployment() instanceof Deployment.Managed;
    }

    /// A lost machine isn't to blame for an objective that the design misses anyway.
    private boolean newlyMisses(ServiceObjective.Measure measure, SimulationOutcome before, SimulationOutcome after) {
        return before.meets(interview.objectives(), measure, scale)
                && !after.meets(interview.objectives(), measure, scale);
    }

    /// Whether it's one end of an arrow from a primary to its replica, and the other end has room to take over.
    private boolean hasDrawnReplica(Component part, SimulationOutcome peak) {
        return drawing.architecture().components().values().stream()
                .filter(other -> replicates(part, other) || replicates(other, part))
                .anyMatch(other -> peak.busy().getOrDefault(other.name(), 0.0)
                                + peak.busy().getOrDefault(part.name(), 0.0) / other.machines()
                        < SAFE);
    }

    private static boolean replicates(Component primary, Component replica) {
        return primary.is(ComponentKind.DATABASE)
                && replica.is(ComponentKind.DATABASE)
                && replica.name().matches("(?i).*(replica|standby|follower|secondary).*")
                && primary.allCalls().anyMatch(call -> call.to().equals(replica.name()));
    }

    /// @param start the share of the load that arrives before the event
    private SimulationOutcome run(InjectedFault fault, double start) {
        Architecture design = fault.design();
        double seconds = RunSize.seconds(design);
        double at = seconds / 5;
        List<ScheduledChange> events = new ArrayList<>();
        fault.hit()
                .forEach(hit ->
                        events.add(new ScheduledChange.Setting(at, FOREVER, hit.component(), hit.settings(), "")));
        fault.burst().ifPresent(it -> events.add(new ScheduledChange.Jobs(at, it.component(), it.jobs())));
        if (start < 1) {
            events.add(new ScheduledChange.Traffic(at, FOREVER, 1 / start, Set.of()));
        }
        // Hanging requests fail only at the client timeout.
        double settled = at + (fault.hangs() ? 1.1 * fault.clientTimeout() : 0);
        SimulationResult run = Simulation.run(RunSize.sliced(
                design.withRequests(kind -> kind.times(start)).during(events, seconds / 10, settled + seconds - at)));
        boolean isOver = run.timeline().getLast().from() < settled;
        PhaseReport after = isOver ? run.whole() : run.between(settled, FOREVER);
        return outcome(fault, run, after, events.isEmpty() ? -1 : at);
    }

    private SimulationOutcome outcome(InjectedFault fault, SimulationResult run, PhaseReport after, double event) {
        Architecture design = fault.afterward();
        OfferedLoad demand = OfferedLoad.of(design);
        var busy = new HashMap<String, Double>();
        String bottleneck = design.requests().getFirst().entry();
        double most = 1e-9;
        OfferedLoad required = OfferedLoad.of(CandidateDesign.withoutOptionalCalls(design));
        boolean pilesUp = false;
        boolean isTransient = event >= 0 && fault.hit().isEmpty();
        boolean isAllManaged = demand.callersFirst().stream()
                .allMatch(each -> isManaged(each) || each.cost().orElse(0.0) == 0);
        for (Component each : design.components().values()) {
            String name = each.name().replace(InjectedFault.HOT, "").replace(InjectedFault.OTHERS, "");
            double measured = after.component(each.name()).utilization();
            busy.merge(name, measured, Math::max);
            // Blocking servers are also busy while they wait for downstream calls, and a burst isn't in the demand.
            double needed = demand.utilization(each);
            double share = each.blocking() || isTransient ? Math.max(needed, measured) : needed;
            pilesUp |= share > 1 && required.rate(each.name()) > 0;
            // A managed service grows with the traffic, so it only limits a sudden surge.
            boolean grows = isManaged(each) && share <= 1 && !isTransient;
            if (share > most && (!grows || isAllManaged)) {
                most = share;
                bottleneck = name;
            }
        }
        double load = load(design);
        boolean retries = design.requests().getFirst().patience().retries() > 0;
        return new SimulationOutcome(
                event,
                retries ? after.component(design.requests().getFirst().entry()).arrivalRate() : load,
                after.all().errorRate(),
                run.stopped() || after.all().throughput() == 0
                        ? FOREVER
                        : after.all().latency(99).value(),
                run.stopped() || pilesUp && !fault.hangs() ? FOREVER : freshness(fault, after),
                bottleneck,
                load / most,
                busy,
                run.timeline().stream()
                        .map(part -> Math.rint(part.all().throughput()))
                        .toList(),
                run.timeline().stream().map(part -> part.to() - part.from()).toList(),
                drawing.cost(),
                after.all().twice() / (after.to() - after.from()),
                run.timeline().stream()
                        .map(part -> Math.rint(part.all().sent()))
                        .toList(),
                run.timeline().stream()
                        .map(part -> Math.rint(failures(part.all())))
                        .toList());
    }

    /// Failed requests per second.
    private static double failures(ResponseStats answers) {
        double share = answers.errorRate();
        return share < 1 ? answers.throughput() * share / (1 - share) : answers.sent();
    }

    /// Returns the p99 time to finish all work, for the slowest request type. Work for a hung component is expected
    /// to wait.
    private static double freshness(InjectedFault fault, PhaseReport after) {
        if (fault.hangs()) {
            return 0;
        }
        return urgent(fault).stream()
                .map(kind -> after.request(kind.name()))
                .filter(answers -> answers.throughput() > 0)
                .mapToDouble(answers -> answers.done(99))
                .reduce(backlog(fault), Math::max);
    }

    private static List<RequestKind> urgent(InjectedFault fault) {
        boolean isBulk = fault.burst().filter(InjectedFault.Burst::bulk).isPresent();
        return fault.design().requests().stream().skip(isBulk ? 1 : 0).toList();
    }

    /// The seconds that urgent work waits behind a burst. That may outlast the run, so it's calculated.
    public static double backlog(InjectedFault fault) {
        if (fault.burst().isEmpty()) {
            return 0;
        }
        Component workers = fault.design().component(fault.burst().get().component());
        boolean isShared = urgent(fault).stream()
                .anyMatch(kind -> OfferedLoad.of(fault.design(), kind.name()).rate(workers.name()) > 0.05 * rate(kind));
        return isShared ? fault.burst().get().jobs() * workers.service().mean() / workers.servers() : 0;
    }
}
