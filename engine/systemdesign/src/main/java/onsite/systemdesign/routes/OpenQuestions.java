package onsite.systemdesign.routes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.ComponentOverrides;
import onsite.simulation.design.Deployment;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RetryPolicy;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.InjectedFault;
import onsite.systemdesign.faults.RepeatedEffects;

/// Finds the open settings that a simulation's result depends on.
public record OpenQuestions(UnderstoodDesign understood, ScaleParameters scale) {
    private static final int PER_FAULT_MAX = 2;

    public List<OpenQuestion> beforePeak() {
        return questions(Stream.of(sources(), acknowledgments(), keys(), frequencies(), sizes())
                .flatMap(it -> it));
    }

    public List<OpenQuestion> before(DeepDiveQuestion dive) {
        if (dive.event().isEmpty() || dive.isGrowth()) {
            return List.of();
        }
        InjectedFault fault = FaultFactory.of(dive.event().get(), design(), understood.interview(), scale);
        List<Decision.Subject> open = new ArrayList<>();
        for (InjectedFault.Hit hit : fault.hit()) {
            for (RequestType type : understood.interview().requests()) {
                understood.route(type).stream()
                        .filter(step -> step.to().equals(hit.component())
                                && step.beforeReply()
                                && !step.from().equals(RouteStep.CLIENTS))
                        .forEach(step -> onFailure(hit.settings(), type, step).ifPresent(open::add));
            }
        }
        return questions(Stream.concat(open.stream().distinct().limit(PER_FAULT_MAX), strained(fault, dive).stream()));
    }

    /// A part that's too small for the fault at the size that Onsite gave it, which isn't the candidate's mistake.
    private Optional<Decision.Subject> strained(InjectedFault fault, DeepDiveQuestion dive) {
        Architecture afterward = fault.afterward();
        OfferedLoad load = OfferedLoad.of(afterward);
        double deadline = understood
                .interview()
                .objectives(dive)
                .freshness()
                .map(it -> it.limit(scale))
                .orElse(Double.POSITIVE_INFINITY);
        Stream<Component> swamped = DesignSimulator.backlog(fault) > deadline
                ? fault.burst().stream().map(burst -> afterward.component(burst.component()))
                : Stream.empty();
        Stream<Component> overloaded = afterward.components().values().stream()
                .filter(part -> part.servers() > 0 && load.utilization(part) > 1)
                .sorted(Comparator.comparingDouble(part -> -load.utilization(part)));
        return Stream.concat(swamped, overloaded)
                .flatMap(part -> openSize(part).stream())
                .findFirst();
    }

    private Optional<Decision.Subject> openSize(Component part) {
        if (understood.design().elastic().contains(part.name())) {
            return Optional.of(Decision.Subject.ofPart(Decision.Name.MACHINES, part.name()));
        }
        return understood.parts().contains(part.name()) && understood.meant().hasOpenHeadroom(part)
                ? Optional.of(Decision.Subject.ofPart(Decision.Name.HEADROOM, part.name()))
                : Optional.empty();
    }

    private Optional<Decision.Subject> onFailure(ComponentOverrides fault, RequestType type, RouteStep step) {
        RouteStep asStated =
                step.between(understood.meant().statedCaller(type.id(), step.from(), step.to()), step.to());
        boolean hangs = fault.servers().equals(Optional.of(0));
        boolean fails = fault.errors().isPresent();
        RetryPolicy policy = call(design(), type, step).map(Call::patience).orElse(RetryPolicy.ENDLESS);
        boolean hasPlan = !policy.required() || policy.fallback().isPresent();
        if ((hangs || fails)
                && !hasPlan
                && understood.meant().isOpen(Decision.Name.ON_FAILURE, type.id(), step)
                && mayBeSkipped(type, step)) {
            return Optional.of(Decision.Subject.ofStep(Decision.Name.ON_FAILURE, asStated));
        }
        boolean needsTimeout = (hangs || fault.service().isPresent())
                && (hasPlan || policy.retries() > 0)
                && Double.isInfinite(policy.timeout());
        return needsTimeout ? Optional.of(Decision.Subject.ofStep(Decision.Name.TIMEOUT, asStated)) : Optional.empty();
    }

    /// A request can't do without its data, so for such a call, the answer would change nothing.
    private boolean mayBeSkipped(RequestType type, RouteStep step) {
        Architecture meant = understood.asMeant();
        Architecture skipping = meant.with(meant.component(step.from())
                .withCalls(call -> call.to().equals(step.to())
                        ? call.with(call.patience().failing(Optional.empty(), false))
                        : call));
        var reading = new DrawingConventions.Reading(skipping, List.of(), Set.of());
        return call(CandidateDesign.of(reading, understood.interview(), scale).architecture(), type, step)
                .filter(call -> !call.patience().required())
                .isPresent();
    }

    private static Optional<Call> call(Architecture design, RequestType type, RouteStep step) {
        return Optional.ofNullable(design.components().get(step.from())).stream()
                .flatMap(Component::allCalls)
                .filter(call -> call.to().equals(step.to()) && call.isFor(type.id()))
                .findFirst();
    }

    private Stream<Decision.Subject> sources() {
        return understood.flow().unfed().stream()
                .filter(store -> understood.meant().cast().replicas().contains(store))
                .filter(store -> understood
                        .meant()
                        .stated()
                        .about(Decision.Name.SOURCE, store)
                        .isEmpty())
                .map(store -> Decision.Subject.ofPart(Decision.Name.SOURCE, store))
                .filter(subject ->
                        !OpenQuestion.about(subject, understood).choices().isEmpty());
    }

    private Stream<Decision.Subject> acknowledgments() {
        return understood.interview().requests().stream().flatMap(type -> acknowledgment(type).stream());
    }

    /// Everybody waits for a database, but people mean either with an arrow into a queue.
    public Optional<Decision.Subject> acknowledgment(RequestType type) {
        if (!type.needsToWait()) {
            return Optional.empty();
        }
        return understood
                .flow()
                .firstStored(type)
                .filter(step -> design().component(step.to()).is(ComponentKind.QUEUE)
                        && !step.from().equals(RouteStep.CLIENTS))
                .filter(step -> understood.meant().isOpen(Decision.Name.BEFORE_REPLY, type.id(), step))
                .map(step -> Decision.Subject.ofStep(Decision.Name.BEFORE_REPLY, step));
    }

    /// Whoever mentions a retry may mention its key elsewhere. One that's set on the arrow has its key right beside it.
    private Stream<Decision.Subject> keys() {
        if (RepeatedEffects.unkeyedRetry(design(), understood.interview()).isEmpty()) {
            return Stream.empty();
        }
        return understood.interview().requests().stream()
                .filter(RequestType::writes)
                .flatMap(type -> understood.route(type).stream()
                        .filter(step -> call(design(), type, step)
                                .filter(call -> RepeatedEffects.isUnkeyedRetry(design(), call))
                                .isPresent())
                        .filter(step -> !understood.meant().drawn().sets(Decision.Name.RETRIES, step.from(), step.to()))
                        .filter(step -> understood.meant().isOpen(Decision.Name.KEY, type.id(), step))
                        .map(step -> Decision.Subject.ofStep(Decision.Name.KEY, step)));
    }

    /// Only if the design is over budget: how often the requests really get to its most expensive part.
    private Stream<Decision.Subject> frequencies() {
        boolean isOverBudget = understood
                .interview()
                .objectives()
                .cost()
                .filter(budget -> understood.design().cost() > budget.limit(scale))
                .isPresent();
        // The candidate's own count, or the least that's ever run, doesn't depend on the load.
        Optional<String> part = mostExpensive()
                .filter(it -> it.machines() > 2)
                .filter(it -> it.deployment() instanceof Deployment.Managed
                        || understood.design().elastic().contains(it.name()))
                .map(Component::name);
        if (!isOverBudget || part.isEmpty()) {
            return Stream.empty();
        }
        return understood.interview().requests().stream()
                .flatMap(type -> understood.route(type).stream()
                        .filter(step -> step.to().equals(part.get()))
                        .flatMap(step -> frequency(type, step).stream()))
                .limit(1);
    }

    Optional<Decision.Subject> frequency(RequestType type, RouteStep step) {
        MeantDesign meant = understood.meant();
        if (!meant.isOpen(Decision.Name.BATCHED, type.id(), step)
                || !meant.isOpen(Decision.Name.PERCENT, type.id(), step)) {
            return Optional.empty();
        }
        if (step.writes() && !step.beforeReply()) {
            return Optional.of(Decision.Subject.ofStep(Decision.Name.BATCHED, step));
        }
        // A read that bypasses the cache in front of the same store is usually for special cases.
        boolean bypassesCache = step.reads()
                && !step.onMiss()
                && understood.route(type).stream()
                        .anyMatch(other -> other.onMiss() && other.to().equals(step.to()));
        return bypassesCache
                ? Optional.of(new Decision.Subject(Decision.Name.PERCENT, type.id(), step.from(), step.to()))
                : Optional.empty();
    }

    /// The part that costs the most, unless the candidate has already said how large one is, and those that a
    /// requirement needs many machines of.
    public Stream<Decision.Subject> sizes() {
        boolean hasAnswered =
                understood.decisions().stream().anyMatch(it -> it.subject().name() == Decision.Name.MACHINES);
        Optional<Component> main =
                machines().max(Comparator.comparingDouble(part -> part.cost().orElse(0.0)));
        Stream<Component> counted = machines()
                .filter(part ->
                        ReferenceDesign.least(part, understood.interview(), scale) > Math.max(2, part.machines()))
                .limit(1);
        return Stream.concat(hasAnswered ? Stream.empty() : main.stream(), counted)
                .filter(understood.meant()::hasOpenSize)
                .map(part -> Decision.Subject.ofPart(Decision.Name.MACHINES, part.name()));
    }

    private Stream<Component> machines() {
        return OfferedLoad.of(design()).callersFirst().stream()
                .filter(part -> !(part.deployment() instanceof Deployment.Managed)
                        && part.cost().orElse(0.0) > 0);
    }

    private Optional<Component> mostExpensive() {
        return design().components().values().stream()
                .max(Comparator.comparingDouble(part -> part.cost().orElse(0.0)));
    }

    private List<OpenQuestion> questions(Stream<Decision.Subject> subjects) {
        return subjects.distinct()
                .map(subject -> OpenQuestion.about(subject, understood))
                .toList();
    }

    private Architecture design() {
        return understood.design().architecture();
    }
}
