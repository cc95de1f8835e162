package onsite.systemdesign.routes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.faults.CandidateDesign;

/// Checks that data arrives: what's read was written there, and what's acknowledged is stored.
public final class DataFlow {
    private final DesignInterview interview;
    private final Architecture design;
    private final MeantDesign meant;
    private final Map<String, List<RouteStep>> routes;

    /// The stores that each type of request gets its data to, also through the background.
    private final Map<String, Set<String>> reach = new HashMap<>();

    private final Set<String> fed = new HashSet<>();

    /// @param routes by request
    DataFlow(DesignInterview interview, Architecture design, MeantDesign meant, Map<String, List<RouteStep>> routes) {
        this.interview = interview;
        this.design = design;
        this.meant = meant;
        this.routes = routes;
        routes.forEach((request, steps) -> {
            reach.put(request, spread(written(steps)));
            fed.addAll(reach.getOrDefault(request, Set.of()));
        });
        // A job may also bring data from outside, but a copy only has what its source has.
        fed.addAll(spread(written(meant.background().stream()
                .filter(step -> !keepsData(step.from()))
                .toList())));
    }

    static boolean keepsData(ComponentKind kind) {
        return kind.isDurable() || kind == ComponentKind.QUEUE || ComponentServiceTimes.isCache(kind);
    }

    private boolean keepsData(String part) {
        return design.components().containsKey(part) && keepsData(kind(part));
    }

    private ComponentKind kind(String part) {
        return CandidateDesign.kind(design.component(part));
    }

    private Set<String> written(List<RouteStep> steps) {
        return steps.stream()
                .filter(step -> step.writes() && !isMismatch(step))
                .map(RouteStep::to)
                .collect(Collectors.toSet());
    }

    /// Follows the background work from these stores.
    private Set<String> spread(Set<String> start) {
        Set<String> reached = new HashSet<>(start);
        int before;
        do {
            before = reached.size();
            for (RouteStep step : meant.background()) {
                if (step.reads() && reached.contains(step.to())) {
                    reached.add(step.from());
                }
                if (reached.contains(step.from()) && (step.writes() || !keepsData(step.to())) && !isMismatch(step)) {
                    reached.add(step.to());
                }
            }
        } while (reached.size() > before);
        return reached;
    }

    /// A database can only replicate one of its own product.
    private boolean isMismatch(RouteStep step) {
        if (!meant.cast().replicas().contains(step.to())
                || !keepsData(step.from())
                || kind(step.from()) != ComponentKind.DATABASE) {
            return false;
        }
        return Stream.of(step.from(), step.to())
                        .flatMap(part -> design.component(part).assumptions().product().stream())
                        .distinct()
                        .count()
                > 1;
    }

    /// The steps that read from a store that nothing writes to.
    private List<RouteStep> unfedReads(String request) {
        List<RouteStep> steps = route(request);
        return steps.stream()
                .filter(step -> step.reads() && !step.writes() && !fed.contains(step.to()))
                .filter(step -> !fillsItself(step, steps))
                .toList();
    }

    /// A cache does, if there's anything behind it to read after a miss.
    private boolean fillsItself(RouteStep read, List<RouteStep> route) {
        return ComponentServiceTimes.isCache(kind(read.to()))
                && route.stream().anyMatch(step -> step.from().equals(read.to()) && step.onMiss());
    }

    private List<RouteStep> route(String request) {
        return routes.getOrDefault(request, List.of());
    }

    /// A drawing doesn't say what a store holds, so an unwritten one may have the data that's given.
    private boolean isGiven(String request, RouteStep read) {
        return meant.isStated(request) ? read.given() : !meant.cast().replicas().contains(read.to());
    }

    /// The stores that are only sound because their data is taken as given.
    List<String> given() {
        return interview.requests().stream()
                .flatMap(type -> unfedReads(type.id()).stream().filter(step -> isGiven(type.id(), step)))
                .map(RouteStep::to)
                .distinct()
                .toList();
    }

    /// The stores that are read, and have no source.
    List<String> unfed() {
        return interview.requests().stream()
                .flatMap(type -> unfedReads(type.id()).stream().filter(step -> !isGiven(type.id(), step)))
                .map(RouteStep::to)
                .distinct()
                .toList();
    }

    /// The first step that puts a request's data on a disk or into a queue, while the client waits.
    public Optional<RouteStep> firstStored(RequestType type) {
        return route(type.id()).stream()
                .filter(step -> step.beforeReply() && isDurableWrite(step))
                .findFirst();
    }

    private boolean isSharedWrite(RouteStep step) {
        return step.writes() && kind(step.to()) != ComponentKind.MEMORY;
    }

    private boolean isDurableWrite(RouteStep step) {
        return step.writes() && (kind(step.to()).isDurable() || kind(step.to()) == ComponentKind.QUEUE);
    }

    /// As requirements that the design can't work without.
    List<RequestPathRequirement> problems() {
        List<RequestPathRequirement> problems = new ArrayList<>();
        unfed().forEach(store -> problems.add(unfedProblem(store)));
        for (RequestType type : interview.requests()) {
            type.readsFrom().stream()
                    .filter(source -> !arrives(source, type))
                    .forEach(source -> problems.add(RequestPathRequirement.vital(
                            "“%s” requests find what “%s” requests wrote".formatted(type.id(), source),
                            "What's written never gets to where it's read.",
                            "Nothing carries the data of “%s” requests to a store that “%s” requests read."
                                    .formatted(source, type.id()))));
            needsWithoutWrite(type).forEach(problems::add);
            if (type.mustBeStored() && firstStored(type).isEmpty()) {
                problems.add(unstored(type));
            } else if (type.writes() && route(type.id()).stream().noneMatch(this::isSharedWrite)) {
                problems.add(RequestPathRequirement.vital(
                        "Each “%s” request leaves something that other servers can see".formatted(type.id()),
                        "Its servers share nothing.",
                        "No “%s” request writes anywhere outside one server's memory.".formatted(type.id())));
            }
        }
        return problems;
    }

    /// A request that has to wait for a database doesn't do so by reading from it.
    private Stream<RequestPathRequirement> needsWithoutWrite(RequestType type) {
        boolean writesToDisk = route(type.id()).stream()
                .anyMatch(step ->
                        step.beforeReply() && step.writes() && kind(step.to()).isDurable());
        if (!type.writes() || writesToDisk) {
            return Stream.empty();
        }
        return type.needs().stream()
                .filter(need -> need.isVital() && need.timing() == RequestPathRequirement.Timing.WAITS);
    }

    public static RequestPathRequirement unstored(RequestType type) {
        return RequestPathRequirement.vital(
                "Each “%s” request is stored before it's acknowledged".formatted(type.id()),
                "It can lose what it has acknowledged.",
                "Nothing says that each “%s” request is on a disk or in a queue before its answer goes out, so a crash can lose it."
                        .formatted(type.id()));
    }

    private boolean arrives(String source, RequestType reader) {
        Set<String> stores = reach.getOrDefault(source, Set.of());
        // A worker may keep what it gets in its own memory.
        Set<String> visited = route(source).stream()
                .map(RouteStep::to)
                .filter(part -> kind(part) == ComponentKind.WORKER)
                .collect(Collectors.toSet());
        return route(reader.id()).stream()
                .anyMatch(step -> (step.reads() && stores.contains(step.to())) || visited.contains(step.to()));
    }

    private RequestPathRequirement unfedProblem(String store) {
        String name = MetricFormat.label(store);
        Optional<RouteStep> mismatch = Stream.concat(
                        routes.values().stream().flatMap(List::stream), meant.background().stream())
                .filter(step -> step.to().equals(store) && isMismatch(step))
                .findFirst();
        return RequestPathRequirement.vital(
                name + " has the data that's read from it",
                "It reads from a store that nothing writes to.",
                mismatch.map(step -> "%s can't be a replica of %s, which is another kind of database."
                                .formatted(name, MetricFormat.label(step.from())))
                        .orElse("Requests read from %s, but nothing writes to it.".formatted(name)));
    }
}
