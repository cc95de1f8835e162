package onsite.systemdesign.routes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.CycleResolver;
import onsite.simulation.design.Deployment;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RetryPolicy;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ServiceObjective;
import onsite.systemdesign.drawing.DrawingAnnotations;
import onsite.systemdesign.faults.CallsByRequestType;
import onsite.systemdesign.faults.CandidateDesign;

/// Combines a drawing with what the candidate said about it. The [DrawingConventions] guess the routes that nobody has
/// stated, and each [Decision] settles a setting that the drawing leaves open.
public final class MeantDesign {
    private static final int RETRIES = 2;

    /// For an interview that sets no objective for it.
    private static final double USUAL_FRESHNESS_SECONDS = 3_600;

    private final DesignInterview interview;
    private final ScaleParameters scale;
    private final String text;
    private final StatedRoutes stated;
    private final DrawnArrows drawn;
    private final Cast cast;
    private final DrawingConventions.Reading guess;
    private final Architecture guessed;
    private final Map<String, List<RouteStep>> routes = new HashMap<>();

    /// @param sketch as the text has it
    MeantDesign(
            String text, Architecture sketch, StatedRoutes stated, DesignInterview interview, ScaleParameters scale) {
        this.interview = interview;
        this.scale = scale;
        this.text = text;
        this.stated = stated;
        drawn = DrawnArrows.of(text);
        cast = Cast.of(sketch, drawn, stated);
        guess = DrawingConventions.read(cast, drawn, interview, scale);
        guessed = CallsByRequestType.split(guess.design(), interview.rates(scale));
        stated.routes().forEach((request, route) -> routes.put(request, onThisDrawing(request, route)));
        routes.entrySet()
                .removeIf(route -> route.getValue().isEmpty() && !route.getKey().equals(RouteNotes.BACKGROUND));
    }

    public DrawnArrows drawn() {
        return drawn;
    }

    Cast cast() {
        return cast;
    }

    public StatedRoutes stated() {
        return stated;
    }

    public boolean isStated(String request) {
        return routes.containsKey(request);
    }

    /// The stated steps that a request may take, including those in the background.
    List<RouteStep> statedSteps(String request) {
        return isStated(request)
                ? Stream.concat(routes.getOrDefault(request, List.of()).stream(), background().stream())
                        .toList()
                : List.of();
    }

    /// The work that no request starts: as noted, or else the arrows between stores and the jobs beside them.
    List<RouteStep> background() {
        return Optional.ofNullable(routes.get(RouteNotes.BACKGROUND)).orElseGet(this::guessedBackground);
    }

    private List<RouteStep> guessedBackground() {
        Set<String> onRoutes = new HashSet<>();
        interview.requests().forEach(type -> guessedRoute(type.id()).forEach(step -> onRoutes.add(step.to())));
        List<RouteStep> steps = new ArrayList<>();
        for (Component part : cast.design().components().values()) {
            for (Call call : part.allCalls().toList()) {
                boolean fromStore = keepsData(part.name());
                boolean toStore = keepsData(call.to());
                if (fromStore && !toStore && !onRoutes.contains(call.to())) {
                    steps.add(new RouteStep(call.to(), part.name(), true, false, false, false, false));
                } else if (!fromStore && !onRoutes.contains(part.name())) {
                    steps.add(new RouteStep(part.name(), call.to(), toStore, toStore, false, false, false));
                }
            }
        }
        return steps;
    }

    private boolean keepsData(String part) {
        return DataFlow.keepsData(CandidateDesign.kind(guessed.component(part)));
    }

    private List<RouteStep> guessedRoute(String request) {
        return interview.requests().stream()
                .filter(type -> type.id().equals(request))
                .flatMap(type -> new RouteTracer(guessed, type, List.of(), cast.replicas()).steps().stream())
                .toList();
    }

    /// Carries a route over the changes to the drawing since it was stated, by applying the changes to the guess.
    private List<RouteStep> onThisDrawing(String request, StatedRoutes.Route route) {
        List<RouteStep> steps = new ArrayList<>();
        route.steps().forEach(step -> steps.add(step.between(asClient(step.from()), asClient(step.to()))));
        if (!route.drawing().equals(text)) {
            List<RouteStep> after = guessedRoute(request);
            List<RouteStep> before = CandidateDesign.sketch(route.drawing(), interview, scale, (_, _) -> {})
                    .map(old -> new MeantDesign(
                                    route.drawing(),
                                    old,
                                    new StatedRoutes(Map.of(), stated.decisions()),
                                    interview,
                                    scale)
                            .guessedRoute(request))
                    .orElse(after);
            steps.removeIf(step -> has(before, step) && !has(after, step));
            int next = 0;
            for (RouteStep step : after) {
                if (!has(before, step) && !has(steps, step)) {
                    steps.add(next, step);
                }
                next = Math.max(
                        next,
                        IntStream.range(0, steps.size())
                                        .filter(i -> steps.get(i).hasSameEnds(step))
                                        .findFirst()
                                        .orElse(-1)
                                + 1);
            }
        }
        Set<String> parts = guessed.components().keySet();
        steps.removeIf(step -> !parts.contains(step.to())
                || !(parts.contains(step.from()) || step.from().equals(RouteStep.CLIENTS)));
        return steps;
    }

    private static boolean has(List<RouteStep> steps, RouteStep step) {
        return steps.stream().anyMatch(step::hasSameEnds);
    }

    private String asClient(String box) {
        return cast.clients().contains(box) ? RouteStep.CLIENTS : box;
    }

    /// Without cycles, and with every call for one type of request.
    DrawingConventions.Reading reading() {
        Architecture design = guessed;
        for (RequestType type : interview.requests()) {
            List<RouteStep> route = routes.get(type.id());
            if (route != null) {
                design = wired(design, type, route);
            }
        }
        design = CycleResolver.resolve(design);
        for (RequestType type : interview.requests()) {
            // A fallback can close a cycle, too.
            design = withoutCycles(decided(withReplication(design, type), type), type);
        }
        design = design.withComponents(this::sized);
        boolean isAllStated = interview.requests().stream().allMatch(type -> isStated(type.id()));
        Set<String> bypassed = new HashSet<>(guess.bypassed());
        background().forEach(step -> bypassed.addAll(List.of(step.from(), step.to())));
        return new DrawingConventions.Reading(
                CycleResolver.resolve(design), isAllStated ? List.of() : guess.remarks(), bypassed);
    }

    /// Background work doesn't run for each request, so it only joins a route as far as a requirement needs it.
    private Architecture wired(Architecture design, RequestType type, List<RouteStep> route) {
        List<RouteStep> noted = routes.getOrDefault(RouteNotes.BACKGROUND, List.of());
        Function<List<RouteStep>, Architecture> wire =
                background -> new RouteWiring(design, cast.design(), type.id(), this::isRare).wire(route, background);
        List<RouteStep> needed = new ArrayList<>();
        if (type.writes() && !noted.isEmpty() && countUnmet(wire.apply(List.of()), type) > 0) {
            needed.addAll(noted);
            long least = countUnmet(wire.apply(needed), type);
            for (RouteStep step : noted.reversed()) {
                List<RouteStep> fewer =
                        needed.stream().filter(other -> !other.equals(step)).toList();
                if (countUnmet(wire.apply(fewer), type) <= least) {
                    needed.retainAll(fewer);
                }
            }
        }
        return withoutCycles(new LocalCopies(wire.apply(needed), type.id(), stated).addTo(route, noted), type);
    }

    /// Two types of request may go around the same parts on different paths, so each is resolved by itself.
    private static Architecture withoutCycles(Architecture design, RequestType type) {
        Architecture own =
                CycleResolver.resolve(design.withComponents(part -> part.without(call -> !call.isFor(type.id())))
                        .withRequests(each -> each.enteringAt(entryOf(type, design))));
        return design.withComponents(part -> {
            Component others = part.without(call -> call.isFor(type.id()));
            Component resolved = own.component(part.name());
            return part.withSteps(
                    Stream.concat(others.calls().stream(), resolved.calls().stream())
                            .toList(),
                    Stream.concat(others.misses().stream(), resolved.misses().stream())
                            .toList());
        });
    }

    private static String entryOf(RequestType type, Architecture design) {
        return design.requests().stream()
                .filter(each -> each.name().equals(type.id()))
                .findFirst()
                .orElseThrow()
                .entry();
    }

    private long countUnmet(Architecture version, RequestType type) {
        return new InterpretedDrawing(version, drawn, interview, scale)
                .unmet(CycleResolver.resolve(withoutCycles(version, type))).stream()
                        .filter(type.needs()::contains)
                        .count();
    }

    /// Whether a job runs too rarely to get a write through in time. The board fills in a schedule by itself, so only
    /// one that was changed counts.
    private boolean isRare(String job) {
        double freshness = interview
                .objectives()
                .of(ServiceObjective.Measure.FRESHNESS)
                .map(it -> it.limit(scale))
                .orElse(USUAL_FRESHNESS_SECONDS);
        if (drawn.shape(job)
                .filter(shape -> DrawingAnnotations.isWritten(shape, "every"))
                .isPresent()) {
            return guessed.component(job).deployment() instanceof Deployment.Scheduled schedule
                    && schedule.every() > freshness;
        }
        DoubleStream periods = stated.decisions().stream()
                .filter(each -> each.subject().name() == Decision.Name.PERIOD
                        && each.subject().caller().equals(job))
                .mapToDouble(Decision::number);
        return periods.min().orElse(0) > freshness;
    }

    private Architecture withReplication(Architecture design, RequestType type) {
        Architecture fed = design;
        for (String replica : design.components().keySet()) {
            Optional<Component> source = stated.about(Decision.Name.SOURCE, replica)
                    .map(it -> design.components().get(it.value()));
            if (type.writes()
                    && source.filter(it ->
                                    it.allCalls().noneMatch(call -> call.to().equals(replica) && call.isFor(type.id())))
                            .isPresent()) {
                fed = fed.with(fed.component(source.orElseThrow().name())
                        .calling(Call.to(replica).only(type.id()).withoutWaiting()));
            }
        }
        return fed;
    }

    private Architecture decided(Architecture design, RequestType type) {
        // Only a part that the client waits for can make it wait longer, and that changes with each decision.
        Architecture timed = design;
        for (Component part : OfferedLoad.of(design, type.id()).callersFirst()) {
            ComponentKind kind = CandidateDesign.kind(part);
            if (isAwaited(part.name(), timed, type)
                    && kind != ComponentKind.QUEUE
                    && !part.name().equals(RouteStep.CLIENTS)) {
                timed = timed.with(part.withCalls(call -> decision(Decision.Name.BEFORE_REPLY, type, part, call)
                        .map(it -> call.withWaiting(it.isTrue()))
                        .orElse(call)));
            }
        }
        Architecture result = timed;
        return result.withComponents(part -> part.withCalls(call -> decided(call, part, type, result)));
    }

    private boolean isAwaited(String part, Architecture design, RequestType type) {
        return new RouteTracer(design, type, List.of(), cast.replicas())
                .steps().stream().anyMatch(step -> step.to().equals(part) && step.beforeReply());
    }

    private Call decided(Call drawnCall, Component caller, RequestType type, Architecture design) {
        Call call = drawnCall;
        for (Decision.Name name : Decision.Name.values()) {
            Optional<Decision> found = decision(name, type, caller, drawnCall);
            if (found.isEmpty()) {
                continue;
            }
            Decision decision = found.get();
            RetryPolicy policy = call.patience();
            call = switch (name) {
                case KIND, MACHINES, HEADROOM, SOURCE, PERIOD, BEFORE_REPLY -> call;
                case ON_FAILURE ->
                    call.with(policy.failing(
                            decision.fallback().filter(design.components()::containsKey),
                            !decision.value().equals(Decision.SKIP)));
                case TIMEOUT -> call.with(policy.within(decision.number() / 1_000));
                case RETRIES -> call.with(policy.withRetries(decision.isTrue() ? RETRIES : 0));
                case KEY -> call.withKey(decision.isTrue());
                // Every request gets there, but a batch's share of the load is too small to matter.
                case BATCHED -> decision.isTrue() && isBatchable(call, caller, type, design) ? call.withTimes(0) : call;
                case PERCENT -> call.withShare(decision.number() / 100);
            };
        }
        return call;
    }

    /// Work that a client waits for can't be put off.
    private boolean isBatchable(Call call, Component caller, RequestType type, Architecture design) {
        ComponentKind callee = CandidateDesign.kind(design.component(call.to()));
        boolean isAwaited = isAwaited(caller.name(), design, type);
        // A queue's producers and consumers batch anyway, and its speed allows for that.
        boolean isQueue = callee == ComponentKind.QUEUE || CandidateDesign.kind(caller) == ComponentKind.QUEUE;
        return !isQueue && !(isAwaited && (call.waits() || callee.isProgram()));
    }

    /// A setting on the arrow wins over a model's note, but not over a later correction.
    private Optional<Decision> decision(Decision.Name name, RequestType type, Component caller, Call call) {
        if (!call.kinds().contains(type.id())) {
            return Optional.empty();
        }
        return about(name, type.id(), caller.name(), call.to())
                .filter(it -> !drawn.sets(name, caller.name(), call.to())
                        || (name == Decision.Name.BEFORE_REPLY && !it.isByModel()));
    }

    private Component sized(Component part) {
        if (part.deployment() instanceof Deployment.Managed && !drawn.hasHeadroom(part.name())) {
            return stated.about(Decision.Name.HEADROOM, part.name())
                    .map(it -> part.with(new Deployment.Managed(it.number())))
                    .orElse(part);
        }
        if (!(part.deployment() instanceof Deployment.Machines) || drawn.hasSize(part.name())) {
            return part;
        }
        return stated.about(Decision.Name.MACHINES, part.name())
                .map(it -> OpenSizes.withMachines(part, (int) it.number()))
                .orElse(part);
    }

    /// Whether it's a managed service whose spare capacity is still the default.
    boolean hasOpenHeadroom(Component part) {
        return part.deployment() instanceof Deployment.Managed
                && !drawn.hasHeadroom(part.name())
                && stated.about(Decision.Name.HEADROOM, part.name()).isEmpty();
    }

    /// Whether neither the drawing nor the candidate's words give its size.
    boolean hasOpenSize(Component part) {
        return part.deployment() instanceof Deployment.Machines
                && part.cost().orElse(0.0) > 0
                && !drawn.hasSize(part.name())
                && stated.about(Decision.Name.MACHINES, part.name()).isEmpty();
    }

    boolean isOpen(Decision.Name name, String request, RouteStep step) {
        return !drawn.sets(name, step.from(), step.to())
                && about(name, request, step.from(), step.to()).isEmpty();
    }

    private Optional<Decision> about(Decision.Name name, String request, String from, String to) {
        return stated.about(name, request, from, to)
                .or(() -> stated.about(name, request, statedCaller(request, from, to), to));
    }

    /// In the simulation, a cache makes the call after a miss. People say that its caller does.
    String statedCaller(String request, String from, String to) {
        boolean isCache = guessed.components().containsKey(from)
                && ComponentServiceTimes.isCache(CandidateDesign.kind(guessed.component(from)));
        return routes.getOrDefault(request, List.of()).stream()
                .filter(step -> isCache && step.onMiss() && step.to().equals(to))
                .map(RouteStep::from)
                .findFirst()
                .orElse(from);
    }
}
