package onsite.migrations.designs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.InjectedFault;
import onsite.systemdesign.faults.SimulationOutcome;

/// Fits a deep dive's prepared words to the parts that its fault hits in one design.
record FaultWording(DeepDiveQuestion dive, InjectedFault fault) {

    /// A part that's less busy than this doesn't explain a failure.
    private static final double BUSY = 0.7;

    /// Empty if there's nothing to simulate, or the drawing can't run.
    static Optional<FaultWording> of(OldInterview session, DeepDiveQuestion dive) {
        if (dive.isGrowth()) {
            return Optional.empty();
        }
        return dive.event()
                .flatMap(event -> session.drawn((_, _) -> {})
                        .map(it -> FaultFactory.of(event, it.architecture(), session.interview(), session.scale())))
                .map(fault -> new FaultWording(dive, fault));
    }

    /// A sentence that names the parts; empty if the fault only adds traffic, or finds no part to hit.
    Optional<String> targets() {
        List<String> names = new ArrayList<>();
        fault.hit().forEach(hit -> names.add(hit.component()));
        fault.burst().ifPresent(burst -> names.add(burst.component()));
        fault.design().components().keySet().stream()
                .filter(name -> name.endsWith(InjectedFault.HOT))
                .forEach(name -> names.add(name.replace(InjectedFault.HOT, "")));
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("In your drawing, this hits " + (names.size() == 2 ? "both " : "") + list(names) + ".");
    }

    DeepDiveQuestion fitted() {
        String ask = targets().map(this::beforeQuestion).orElse(dive.ask());
        List<String> deadEnds = deadEnds();
        if (deadEnds.isEmpty()) {
            return dive.reworded(ask, dive.missed(), dive.headline(), dive.strong());
        }
        return dive.reworded(
                ask,
                Optional.of("{result} Where else can you get the data in " + list(deadEnds) + "?"),
                Optional.of("A cache died with nothing behind it."),
                ("There's nothing behind %s, so those calls fail instead of reaching a database."
                                + " Either fall back on a store that's sized for the whole load, or carry on without the cache if a later step makes up for it, such as one that removes duplicates.")
                        .formatted(list(deadEnds)));
    }

    /// Whether the prepared words blame the load behind an empty cache, and the run shows no such load.
    boolean isContradictedBy(SimulationOutcome outcome) {
        boolean emptiesCaches = dive.event()
                .flatMap(DeepDiveQuestion.Event::set)
                .flatMap(DeepDiveQuestion.Setting::hits)
                .isPresent();
        if (!emptiesCaches || !deadEnds().isEmpty()) {
            return false;
        }
        Stream<String> fallbacks = calls().flatMap(call -> call.patience().fallback().stream());
        return Stream.concat(fault.hit().stream().map(InjectedFault.Hit::component), fallbacks)
                .flatMap(name -> CandidateDesign.reachable(fault.design(), name).stream())
                .allMatch(part -> CandidateDesign.kind(part) == ComponentKind.CACHE
                        || outcome.busy().getOrDefault(part.name(), 0.0) < BUSY);
    }

    /// The dead caches that some caller can't do without.
    private List<String> deadEnds() {
        if (dive.event().filter(FaultFactory::killsCaches).isEmpty()) {
            return List.of();
        }
        return fault.hit().stream()
                .filter(hit -> hit.settings().errors().isPresent())
                .map(InjectedFault.Hit::component)
                .filter(name -> calls().anyMatch(call -> call.to().equals(name)
                        && call.patience().required()
                        && call.patience().fallback().isEmpty()))
                .toList();
    }

    private Stream<Call> calls() {
        return fault.design().components().values().stream().flatMap(Component::allCalls);
    }

    private String beforeQuestion(String sentence) {
        String ask = dive.ask();
        int scenarioEnd = ask.lastIndexOf(". ", ask.indexOf('?'));
        if (scenarioEnd < 0) {
            return ask + " " + sentence;
        }
        return ask.substring(0, scenarioEnd) + ". " + sentence + ask.substring(scenarioEnd + 1);
    }

    static String list(List<String> names) {
        List<String> labels = names.stream().map(MetricFormat::label).toList();
        String others = String.join(", ", labels.subList(0, labels.size() - 1));
        return others.isEmpty() ? labels.getLast() : others + " and " + labels.getLast();
    }
}
