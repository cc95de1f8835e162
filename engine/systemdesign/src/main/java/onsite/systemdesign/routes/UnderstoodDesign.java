package onsite.systemdesign.routes;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import onsite.catalog.yaml.ErrorSink;
import onsite.simulation.design.Architecture;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.CandidateDesign;

/// A drawing and the words about it, as the interviewer understands them: ready to say back, and to simulate.
public final class UnderstoodDesign {
    private final DesignInterview interview;
    private final MeantDesign meant;
    private final Architecture asMeant;
    private final CandidateDesign design;
    private final SequencedMap<String, List<RouteStep>> routes = new LinkedHashMap<>();
    private final DataFlow flow;

    private UnderstoodDesign(
            MeantDesign meant, DrawingConventions.Reading reading, CandidateDesign sized, DesignInterview interview) {
        this.interview = interview;
        this.meant = meant;
        asMeant = reading.design();
        for (RequestType type : interview.requests()) {
            routes.put(
                    type.id(),
                    new RouteTracer(
                                    sized.architecture(),
                                    type,
                                    meant.statedSteps(type.id()),
                                    meant.cast().replicas())
                            .steps());
        }
        flow = new DataFlow(interview, sized.architecture(), meant, routes);
        design = sized.missing(flow.problems());
    }

    /// @return empty if the text is invalid
    public static Optional<UnderstoodDesign> of(
            String text, StatedRoutes stated, DesignInterview interview, ScaleParameters scale, ErrorSink mistakes) {
        return CandidateDesign.sketch(text, interview, scale, mistakes).flatMap(sketch -> {
            var meant = new MeantDesign(text, sketch, stated, interview, scale);
            DrawingConventions.Reading reading = meant.reading();
            CandidateDesign design = CandidateDesign.of(reading, interview, scale);
            if (!design.canRun(interview, scale, mistakes)) {
                return Optional.empty();
            }
            Map<String, Integer> machines = OpenSizes.of(design.architecture(), meant::hasOpenSize, interview, scale);
            if (!machines.isEmpty()) {
                Architecture sized = reading.design().withComponents(part -> OpenSizes.withMachines(part, machines));
                design = CandidateDesign.of(
                                new DrawingConventions.Reading(sized, reading.remarks(), reading.bypassed()),
                                interview,
                                scale)
                        .withElastic(machines.keySet());
            }
            return Optional.of(new UnderstoodDesign(meant, reading, design, interview));
        });
    }

    public CandidateDesign design() {
        return design;
    }

    /// By request, in the interview's order.
    public SequencedMap<String, List<RouteStep>> routes() {
        return Collections.unmodifiableSequencedMap(routes);
    }

    List<RouteStep> route(RequestType type) {
        return routes.getOrDefault(type.id(), List.of());
    }

    /// The calls by request type, with only the candidate's own settings.
    public Architecture asMeant() {
        return asMeant;
    }

    public MeantDesign meant() {
        return meant;
    }

    public DataFlow flow() {
        return flow;
    }

    DesignInterview interview() {
        return interview;
    }

    /// The parts that requests can pass through.
    public List<String> parts() {
        return design.architecture().components().keySet().stream()
                .filter(name -> meant.drawn().shape(name).isPresent())
                .toList();
    }

    /// Why these steps aren't a route, as a sentence; empty if they are one.
    public Optional<String> objection(List<RouteStep> steps) {
        if (steps.isEmpty()) {
            return Optional.of("A request needs at least one step.");
        }
        Set<String> reached = new HashSet<>(Set.of(RouteStep.CLIENTS));
        steps.forEach(step -> reached.add(step.to()));
        for (RouteStep step : steps) {
            if (!parts().contains(step.to()) || step.from().equals(step.to())) {
                return Optional.of("A step has to go from one box to another one on the board.");
            }
            if (!reached.contains(step.from()) && !step.reads()) {
                return Optional.of("No step leads to %s. Add one, or remove the steps that start there."
                        .formatted(MetricFormat.label(step.from())));
            }
        }
        return Optional.empty();
    }

    /// A route as the candidate can change it: the steps before the answer first, and given data marked.
    public List<RouteStep> editable(String request) {
        return routes.getOrDefault(request, List.of()).stream()
                .filter(step -> parts().contains(step.to()))
                .map(step -> step.from().endsWith(LocalCopies.SUFFIX)
                        ? step.between(step.from().replace(LocalCopies.SUFFIX, ""), step.to())
                        : step)
                .map(step -> step.reads() && flow.given().contains(step.to())
                        ? RouteStep.Action.READS_GIVEN.step(step.from(), step.to(), step.beforeReply())
                        : step)
                .sorted(Comparator.comparing(step -> !step.beforeReply()))
                .toList();
    }

    private boolean isOnRoute(Decision.Subject subject) {
        return routes.entrySet().stream()
                .anyMatch(route -> route.getValue().stream()
                        .anyMatch(step -> subject.covers(subject.request(), step.from(), step.to())
                                || subject.covers(
                                        subject.request(),
                                        meant.statedCaller(route.getKey(), step.from(), step.to()),
                                        step.to())));
    }

    /// The replicas that a client waits for.
    public List<String> replicasRead() {
        return routes.values().stream()
                .flatMap(List::stream)
                .filter(step -> step.reads()
                        && step.beforeReply()
                        && meant.cast().replicas().contains(step.to()))
                .map(RouteStep::to)
                .distinct()
                .toList();
    }

    /// The settled settings of the parts and steps that are still there, without those that the routes already show.
    public List<Decision> decisions() {
        Map<String, Decision> shown = new LinkedHashMap<>();
        for (Decision decision : meant.stated().decisions()) {
            Decision.Subject subject = decision.subject();
            boolean isThere = subject.caller().isEmpty() ? parts().contains(subject.part()) : isOnRoute(subject);
            if (isThere && subject.name() != Decision.Name.KIND && subject.name() != Decision.Name.BEFORE_REPLY) {
                shown.put(new Decision.Subject(subject.name(), "", subject.caller(), subject.part()).id(), decision);
            }
        }
        return List.copyOf(shown.values());
    }
}
