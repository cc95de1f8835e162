package onsite.systemdesign.routes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.systemdesign.drawing.DiagramShapeExtractor;

/// What the candidate has said about their drawing, as a model noted it or as they clicked it together. Immutable.
///
/// @param routes by request, or [RouteNotes#BACKGROUND]
/// @param decisions later ones win
public record StatedRoutes(Map<String, Route> routes, List<Decision> decisions) {
    public static final StatedRoutes NONE = new StatedRoutes(Map.of(), List.of());

    /// @param drawing as it was when the route was stated
    public record Route(List<RouteStep> steps, String drawing, boolean byModel) {}

    /// Replaces a model's earlier notes. What the candidate set stays, and so does their route for the same drawing.
    public StatedRoutes noted(RouteNotes notes, Evidence.Source source, String drawing) {
        Map<String, Route> next = new HashMap<>(routes);
        next.values().removeIf(Route::byModel);
        addRoutes(notes, drawing, next);
        // Only words fill the background now, so a drawn arrow can't add a write that was never described.
        next.putIfAbsent(RouteNotes.BACKGROUND, new Route(List.of(), drawing, true));

        List<Decision> noted = decisionsIn(notes, source, DiagramShapeExtractor.names(drawing));
        // Notes from a turn answer a question, and stand unless later words replace them.
        List<Decision> earlier = decisions.stream()
                .filter(each ->
                        each.subject().request().isEmpty() && each.subject().name() != Decision.Name.KIND)
                .toList();
        List<Decision> all = new ArrayList<>(earlier);
        all.removeIf(each -> noted.stream().anyMatch(other -> other.subject().overlaps(each.subject())));
        all.addAll(noted);
        decisions.stream()
                .filter(each -> each.evidence().equals(Evidence.ENTERED) && !all.contains(each))
                .forEach(all::add);
        return new StatedRoutes(next, all);
    }

    /// Adds to a model's earlier notes. What the candidate set stays, and so does their route for the same drawing.
    public StatedRoutes amended(RouteNotes notes, String drawing) {
        Map<String, Route> next = new HashMap<>(routes);
        addRoutes(notes, drawing, next);
        StatedRoutes amended = new StatedRoutes(next, decisions);
        for (Decision each : decisionsIn(notes, Evidence.Source.NOTED, DiagramShapeExtractor.names(drawing))) {
            amended = isEntered(each.subject()) ? amended : amended.with(each);
        }
        return amended;
    }

    /// Whether the candidate has set it on the page.
    public boolean isEntered(Decision.Subject subject) {
        return decisions.stream()
                .anyMatch(each -> each.evidence().equals(Evidence.ENTERED)
                        && each.subject().overlaps(subject));
    }

    private static void addRoutes(RouteNotes notes, String drawing, Map<String, Route> routes) {
        notes.routes().forEach((request, steps) -> {
            Route old = routes.get(request);
            boolean isOwn = old != null && !old.byModel() && old.drawing().equals(drawing);
            if (!steps.isEmpty() && !isOwn) {
                routes.put(request, new Route(steps.stream().map(RouteStep::of).toList(), drawing, true));
            }
        });
    }

    private static List<Decision> decisionsIn(RouteNotes notes, Evidence.Source source, List<String> parts) {
        List<Optional<Decision>> found = new ArrayList<>();
        new TreeMap<>(notes.kinds())
                .forEach((part, kind) -> found.add(Decision.checked(
                        Decision.Subject.ofPart(Decision.Name.KIND, part),
                        kind,
                        new Evidence(Evidence.Source.PROPOSED, ""),
                        parts)));
        new TreeMap<>(notes.machines())
                .forEach((part, count) -> found.add(Decision.checked(
                        Decision.Subject.ofPart(Decision.Name.MACHINES, part),
                        count.value(),
                        new Evidence(source, count.quote()),
                        parts)));
        new TreeMap<>(notes.routes()).forEach((request, steps) -> {
            Set<List<String>> taken = new HashSet<>();
            for (RouteNotes.Step step : steps) {
                var settings = new TreeMap<>(step.settings());
                // An arrow may be taken twice, such as to reserve and later to confirm. The first time decides who
                // waits.
                if (!taken.add(List.of(step.from(), step.to()))) {
                    settings.keySet()
                            .removeIf(
                                    key -> Decision.Name.inNotes(key).equals(Optional.of(Decision.Name.BEFORE_REPLY)));
                }
                settings.forEach((key, said) -> found.add(Decision.Name.inNotes(key)
                        .map(name -> new Decision.Subject(name, request, step.from(), step.to()))
                        .flatMap(subject ->
                                Decision.checked(subject, said.value(), new Evidence(source, said.quote()), parts))));
            }
        });
        return found.stream().flatMap(Optional::stream).toList();
    }

    /// The candidate's own route, which also settles what the client waits for.
    public StatedRoutes walked(String request, List<RouteStep> steps, String drawing) {
        Map<String, Route> next = new HashMap<>(routes);
        next.put(request, new Route(steps, drawing, false));
        StatedRoutes walked = new StatedRoutes(next, decisions);
        for (RouteStep step : steps) {
            var subject = new Decision.Subject(Decision.Name.BEFORE_REPLY, request, step.from(), step.to());
            walked = walked.with(new Decision(subject, String.valueOf(step.beforeReply()), Evidence.ENTERED));
        }
        return walked;
    }

    public StatedRoutes with(Decision decision) {
        Stream<Decision> others =
                decisions.stream().filter(each -> !each.subject().equals(decision.subject()));
        return new StatedRoutes(
                routes, Stream.concat(others, Stream.of(decision)).toList());
    }

    /// The kinds stay a model's, so that a kind that the candidate picks later still wins.
    public StatedRoutes confirmed() {
        return new StatedRoutes(
                routes,
                decisions.stream()
                        .map(each -> each.evidence().quote().isEmpty()
                                ? each
                                : new Decision(
                                        each.subject(),
                                        each.value(),
                                        each.evidence().confirmed()))
                        .toList());
    }

    public Optional<Decision> about(Decision.Name name, String part) {
        return decisions.reversed().stream()
                .filter(each -> each.subject().equals(Decision.Subject.ofPart(name, part)))
                .findFirst();
    }

    /// What happens on a failure is said once for an arrow, so it also holds for the other requests that take it.
    public Optional<Decision> about(Decision.Name name, String request, String from, String to) {
        List<Decision> named = decisions.reversed().stream()
                .filter(each -> each.subject().name() == name)
                .toList();
        Optional<Decision> own = named.stream()
                .filter(each -> each.subject().covers(request, from, to))
                .findFirst();
        boolean isShared = name != Decision.Name.BEFORE_REPLY && name != Decision.Name.PERCENT;
        return own.or(() -> named.stream()
                .filter(each -> isShared || each.subject().request().equals(RouteNotes.BACKGROUND))
                .filter(each -> each.subject().covers(each.subject().request(), from, to))
                .findFirst());
    }
}
