package onsite.systemdesign.routes;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.InjectedFault;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.FaultWording;

/// Finds what a result rests on that the candidate didn't draw, set or confirm. Each method returns one sentence for
/// each assumption, so an empty list means that the result is the candidate's own. It errs toward an assumption.
///
/// @param guessedRoutes the requests whose route the candidate neither entered nor agreed to
/// @param notes the settings that were noted from the conversation, and that the candidate hasn't agreed to
public record ResultAssumptions(
        UnderstoodDesign understood, ScaleParameters scale, List<String> guessedRoutes, List<Decision> notes) {
    /// Above this utilization, a part's size may decide a run.
    private static final double BUSY = 0.7;

    public ResultAssumptions {
        guessedRoutes = List.copyOf(guessedRoutes);
        notes = List.copyOf(notes);
    }

    public List<String> ofRoutes() {
        return guessedRoutes.isEmpty()
                ? List.of()
                : List.of(
                        "Onsite guessed the route of “%s” requests.".formatted(String.join("” and “", guessedRoutes)));
    }

    /// For a run that went well, and for the cost.
    public List<String> ofSuccess() {
        return join(ofRoutes().stream(), sizes(_ -> true), noted(note -> !note.isSize()));
    }

    public List<String> ofCost() {
        return join(ofSuccess().stream(), defaults(openSettings(Set.of(Decision.Name.BATCHED, Decision.Name.PERCENT))));
    }

    /// For a requirement that no path through the design meets.
    ///
    /// @param countsMachines whether the requirement asks for a number of machines
    public List<String> ofMissingPath(boolean countsMachines) {
        return join(
                ofFailure(),
                defaults(openSettings(Set.of(Decision.Name.SOURCE, Decision.Name.BEFORE_REPLY))),
                sizes(_ -> countsMachines),
                sentence("Onsite assumed that no data is kept in %s.", labels(deadEnds())),
                sentence("Onsite left %s out of every route.", labels(offRoute())));
    }

    public List<String> ofRepeatedEffect() {
        return join(ofFailure(), defaults(openSettings(Set.of(Decision.Name.KEY))));
    }

    /// For a run at peak that missed an objective.
    public List<String> ofFailedRun(SimulationOutcome outcome) {
        Predicate<String> isStrained = part -> outcome.busy().getOrDefault(part, 0.0) >= BUSY
                || (part.equals(outcome.bottleneck()) && outcome.capacity() * BUSY <= outcome.load());
        Stream<String> limited = design().components().values().stream()
                .filter(part ->
                        understood.meant().hasOpenHeadroom(part) || part.cost().orElse(0.0) == 0)
                .map(Component::name)
                .filter(part -> understood.parts().contains(part) && isStrained.test(part));
        return join(
                ofFailure(),
                sizes(isStrained),
                sentence("Onsite chose the capacity of %s.", labels(limited)),
                defaults(frequencies(isStrained)),
                defaults(openSettings(Set.of(Decision.Name.BEFORE_REPLY))));
    }

    /// For a run in which this part lost a machine. Its size decides that, however busy it is.
    public List<String> ofLostMachine(String part, SimulationOutcome outcome) {
        return join(
                ofFailedRun(outcome).stream(),
                noted(note -> note.isSize() && note.subject().part().equals(part)));
    }

    public List<String> ofFailedFault(DeepDiveQuestion dive, SimulationOutcome outcome) {
        Set<String> hit = dive.event().stream()
                .flatMap(event -> FaultFactory.of(event, design(), understood.interview(), scale).hit().stream())
                .map(InjectedFault.Hit::component)
                .collect(Collectors.toSet());
        Stream<Decision.Subject> asked = questions().before(dive).stream().map(OpenQuestion::subject);
        Stream<Decision.Subject> timeouts = understood.interview().requests().stream()
                .flatMap(type -> understood.route(type).stream()
                        .filter(step -> dive.stalls() && hit.contains(step.to()) && step.beforeReply())
                        .filter(step -> !step.from().equals(RouteStep.CLIENTS))
                        .filter(step -> understood.meant().isOpen(Decision.Name.TIMEOUT, type.id(), step)))
                .map(step -> Decision.Subject.ofStep(Decision.Name.TIMEOUT, step));
        return join(ofFailedRun(outcome).stream(), sizes(hit::contains), defaults(Stream.concat(asked, timeouts)));
    }

    private Stream<String> ofFailure() {
        return Stream.concat(ofRoutes().stream(), noted(note -> !onlyHelps(note) && !note.isSize()));
    }

    private static boolean onlyHelps(Decision note) {
        return switch (note.subject().name()) {
            case KEY, BATCHED -> note.isTrue();
            case ON_FAILURE -> note.value().equals(Decision.SKIP);
            case KIND, MACHINES, HEADROOM, SOURCE, BEFORE_REPLY, TIMEOUT, RETRIES, PERCENT, PERIOD -> false;
        };
    }

    private Stream<String> noted(Predicate<Decision> which) {
        List<String> quoted = notes.stream()
                .filter(which)
                .map(note -> "“" + note.sentence() + "”")
                .distinct()
                .toList();
        return quoted.isEmpty()
                ? Stream.empty()
                : Stream.of("It relies on the interviewer's unconfirmed notes: " + String.join(" ", quoted));
    }

    private Stream<String> sizes(Predicate<String> which) {
        Stream<String> parts =
                understood.design().elastic().stream().filter(which).sorted();
        return Stream.concat(
                sentence("Onsite chose the number of machines for %s.", labels(parts)),
                noted(note -> note.isSize() && which.test(note.subject().part())));
    }

    private Stream<Decision.Subject> openSettings(Set<Decision.Name> names) {
        return questions().beforePeak().stream().map(OpenQuestion::subject).filter(it -> names.contains(it.name()));
    }

    /// The calls to these parts that people often batch, or make for only some requests.
    private Stream<Decision.Subject> frequencies(Predicate<String> parts) {
        return understood.interview().requests().stream()
                .flatMap(type -> understood.route(type).stream()
                        .filter(step -> parts.test(step.to()))
                        .flatMap(step -> questions().frequency(type, step).stream()));
    }

    private static Stream<String> defaults(Stream<Decision.Subject> open) {
        return open.map(subject -> {
            String part = MetricFormat.label(subject.part());
            String caller = MetricFormat.label(subject.caller());
            return switch (subject.name()) {
                case MACHINES -> "Onsite chose the number of machines for %s.".formatted(part);
                case HEADROOM -> "Onsite chose the capacity of %s.".formatted(part);
                case SOURCE -> "Onsite assumed that %s copies no other database.".formatted(part);
                case BEFORE_REPLY -> "Onsite guessed whether the caller waits for %s.".formatted(part);
                case ON_FAILURE -> "Onsite assumed that %s fails without %s.".formatted(caller, part);
                case TIMEOUT -> "Onsite assumed that %s has no timeout for %s.".formatted(caller, part);
                case KEY -> "Onsite assumed that calls from %s to %s have no idempotency key.".formatted(caller, part);
                case BATCHED, PERCENT -> "Onsite assumed that %s calls %s for every request.".formatted(caller, part);
                case KIND, RETRIES, PERIOD -> "Onsite used a default setting for %s.".formatted(part);
            };
        });
    }

    /// A box that calls nothing is a service by default, but it may stand for a store, or for a service with its own.
    private Stream<String> deadEnds() {
        return design().components().values().stream()
                .filter(part -> CandidateDesign.kind(part).isProgram()
                        && part.allCalls().findAny().isEmpty())
                .map(Component::name)
                .filter(part -> understood.parts().contains(part)
                        && !understood.meant().drawn().hasChosenKind(part))
                .filter(part -> design().requests().stream()
                        .noneMatch(type -> type.entry().equals(part)));
    }

    /// The boxes that might supply a missing path.
    private Stream<String> offRoute() {
        Set<String> reached = understood.routes().values().stream()
                .flatMap(List::stream)
                .map(RouteStep::to)
                .collect(Collectors.toSet());
        return understood.meant().drawn().shapes().stream()
                .filter(shape -> shape.type().kind() != ComponentKind.OTHER)
                .map(DiagramShapeExtractor.Shape::name)
                .filter(part -> !reached.contains(part)
                        && !understood.meant().cast().clients().contains(part));
    }

    private OpenQuestions questions() {
        return new OpenQuestions(understood, scale);
    }

    private Architecture design() {
        return understood.design().architecture();
    }

    private static List<String> labels(Stream<String> parts) {
        return parts.map(MetricFormat::label).toList();
    }

    private static Stream<String> sentence(String template, List<String> names) {
        return names.isEmpty() ? Stream.empty() : Stream.of(template.formatted(FaultWording.list(names)));
    }

    @SafeVarargs
    private static List<String> join(Stream<String>... groups) {
        Set<String> sentences = new LinkedHashSet<>();
        for (Stream<String> group : groups) {
            group.forEach(sentences::add);
        }
        return List.copyOf(sentences);
    }
}
