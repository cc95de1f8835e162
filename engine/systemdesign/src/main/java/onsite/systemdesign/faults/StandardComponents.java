package onsite.systemdesign.faults;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Deployment;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RetryPolicy;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.ScaleParameters;

/// Gives a drawing's parts the interview's speeds, prices and limits, whatever its YAML says.
final class StandardComponents {
    private static final int RETRIES_MAX = 2;
    private static final int WAITING_MIN = 200;

    /// A managed service needs no sizing, and survives a lost machine. Spare capacity is the price of that.
    private static final double HEADROOM_MIN = 2;

    private StandardComponents() {}

    static Component of(Component drawn, Architecture sketch, ComponentServiceTimes speeds) {
        ComponentKind kind = kind(drawn, sketch);
        boolean isCache = ComponentServiceTimes.isCache(kind);
        Component part = withStandardSteps(drawn, isCache).withCalls(call -> standard(call, sketch));
        boolean hasBackingStore = isCache && drawn.allCalls().findAny().isPresent();
        ComponentFigures figures = ComponentFigures.of(kind, drawn.assumptions(), hasBackingStore, speeds);
        int servers =
                kind == ComponentKind.MEMORY || kind == ComponentKind.EXTERNAL ? Component.SERVERS_MAX : part.servers();
        return new Component(
                part.name(),
                Optional.of(kind),
                servers,
                kind.slots(),
                figures.service(),
                kind == ComponentKind.QUEUE || kind == ComponentKind.WORKER || isConsumer(drawn, sketch)
                        ? Component.UNLIMITED
                        : waiting(servers),
                part.blocking(),
                Double.POSITIVE_INFINITY,
                0,
                hasBackingStore ? Optional.of(new CacheModel.Hits(figures.hits())) : Optional.empty(),
                part.calls(),
                part.misses(),
                speeds.effect(kind).map(_ -> drawn.name()),
                Optional.of(figures.dollars()),
                part.deployment(),
                part.assumptions());
    }

    /// A cache's outgoing calls happen only on a miss. Other components have no misses.
    private static Component withStandardSteps(Component drawn, boolean isCache) {
        if (isCache) {
            return drawn.misses().isEmpty() ? drawn.withSteps(List.of(), drawn.calls()) : drawn;
        }
        var allSteps =
                Stream.concat(drawn.calls().stream(), drawn.misses().stream()).toList();
        return drawn.withSteps(allSteps, List.of());
    }

    /// Returns a component's queue capacity. Further requests are rejected.
    private static int waiting(int servers) {
        return Math.max(WAITING_MIN, 10 * servers);
    }

    /// Caps retries, and calls an index only once: its latency covers the whole query, across all shards.
    private static Call standard(Call call, Architecture sketch) {
        RetryPolicy old = call.patience();
        return (CandidateDesign.kind(sketch.component(call.to())) == ComponentKind.INDEX ? call.withTimes(1) : call)
                .with(old.withRetries(Math.min(old.retries(), RETRIES_MAX)));
    }

    /// Treats a cache as in-process only if all its callers are inside services. Otherwise, it needs its own machines.
    private static ComponentKind kind(Component drawn, Architecture sketch) {
        ComponentKind kind = CandidateDesign.kind(drawn);
        boolean isFree = kind == ComponentKind.CACHE && drawn.dollars().equals(Optional.of(0.0));
        if (kind != ComponentKind.MEMORY && !isFree) {
            return kind;
        }
        List<Component> callers = callers(drawn, sketch);
        boolean isInside = !isEntry(drawn, sketch)
                && (callers.stream().allMatch(each -> CandidateDesign.kind(each).isProgram())
                        || (callers.size() == 1 && kind(callers.getFirst(), sketch) == ComponentKind.MEMORY));
        return isInside ? ComponentKind.MEMORY : ComponentKind.CACHE;
    }

    /// Sizes managed services for their load, and sends writes to the primaries of a cluster.
    ///
    /// @param design after [CallsByRequestType#split]
    static Architecture deployed(Architecture design, DesignInterview interview, ScaleParameters scale) {
        OfferedLoad load = OfferedLoad.of(design);
        return design.withComponents(drawn -> {
            Component part =
                    drawn.withCalls(call -> call.withWrite(call.write() || needsPrimary(call, design, interview)));
            if (!(part.deployment() instanceof Deployment.Managed managed)) {
                return part;
            }
            var charged = new Deployment.Managed(Math.max(managed.headroom(), HEADROOM_MIN));
            int servers = charged.sized(part, load, ReferenceDesign.least(part, interview, scale))
                    .servers();
            return InjectedFault.servers(servers, Math.max(part.queue(), waiting(servers)))
                    .appliedTo(part)
                    .with(charged);
        });
    }

    private static boolean needsPrimary(Call call, Architecture design, DesignInterview interview) {
        Component callee = design.component(call.to());
        return callee.deployment() instanceof Deployment.Cluster
                && callee.cache().isEmpty()
                && interview.requests().stream().anyMatch(type -> type.writes() && call.isFor(type.id()));
    }

    /// Whether it's a service that only queues feed. Its backlog stays in them, so it rejects nothing.
    private static boolean isConsumer(Component part, Architecture sketch) {
        List<Component> callers = callers(part, sketch);
        return part.is(ComponentKind.SERVICE)
                && !callers.isEmpty()
                && callers.stream().allMatch(each -> each.is(ComponentKind.QUEUE))
                && !isEntry(part, sketch);
    }

    private static List<Component> callers(Component part, Architecture sketch) {
        return sketch.components().values().stream()
                .filter(each -> each.onwardCalls().anyMatch(call -> call.to().equals(part.name())))
                .toList();
    }

    private static boolean isEntry(Component part, Architecture sketch) {
        return sketch.requests().stream().anyMatch(type -> type.entry().equals(part.name()));
    }
}
