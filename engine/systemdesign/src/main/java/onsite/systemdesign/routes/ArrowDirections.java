package onsite.systemdesign.routes;

import static onsite.systemdesign.faults.CandidateDesign.kind;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.CycleResolver;
import onsite.simulation.design.Deployment;
import onsite.systemdesign.faults.CandidateDesign;

/// Turns around the arrows that point away from where the work comes from. One of the [DrawingConventions].
record ArrowDirections(InterpretedDrawing drawing) {
    void apply() {
        drawing.forEachPart(this::recognizePubSub);
        drawing.forEachPart(this::dropResponses);
        drawing.forEachPart(this::reverseDataFlow);
        connectConsumers();
    }

    /// Redis in front of WebSocket gateways delivers messages to them, not misses.
    private void recognizePubSub(Component cache) {
        List<Component> subscribers = cache.allCalls().map(drawing::callee).toList();
        if (cache.is(ComponentKind.CACHE)
                && !subscribers.isEmpty()
                && subscribers.stream().allMatch(part -> part.is(ComponentKind.SOCKETS) && !calls(part, cache))) {
            List<CallStep> steps = Stream.concat(cache.calls().stream(), cache.misses().stream())
                    .toList();
            drawing.change(
                    drawing.design().with(cache.withKind(ComponentKind.QUEUE).withSteps(steps, List.of())));
            drawing.remark("%s counts as pub/sub, because it calls WebSocket gateways.", cache);
        }
    }

    /// Of two arrows between a service and a store, the store's is the response, whichever a request reaches first.
    private void dropResponses(Component store) {
        if (!kind(store).isDurable() && !store.is(ComponentKind.CACHE)) {
            return;
        }
        Set<String> reachedAnyway = reached(drawing.design().with(store.without(_ -> true)));
        drawing.change(drawing.design()
                .with(store.without(call -> call.waits()
                        && reachedAnyway.contains(call.to())
                        && kind(drawing.callee(call)).isProgram()
                        && calls(drawing.callee(call), store))));
    }

    /// Database → service, or storage → CDN: the part that has the request fetches the data.
    private void reverseDataFlow(Component store) {
        if (!kind(store).isDurable()) {
            return;
        }
        Set<String> inFront = reached(
                drawing.design().withComponents(part -> kind(part).isDurable() ? part.without(_ -> true) : part));
        for (Call arrow : store.allCalls().toList()) {
            Component reader = drawing.callee(arrow);
            boolean fetches = kind(reader) == ComponentKind.SERVICE || kind(reader) == ComponentKind.CDN;
            boolean isResponse = calls(reader, store)
                    || reader.allCalls()
                            .map(drawing::callee)
                            .anyMatch(cache -> cache.is(ComponentKind.CACHE) && calls(cache, store));
            if (fetches && arrow.waits() && inFront.contains(reader.name()) && !isResponse) {
                drawing.change(drawing.design()
                        .with(drawing.part(store.name()).without(arrow::equals))
                        .with(reader.calling(arrow.redirected(store.name()))));
                drawing.remark("%s reads from %s.", reader, store);
            }
        }
    }

    /// A part that nobody calls gets its work from a queue or a store that it points at, and may feed the next one.
    private void connectConsumers() {
        boolean hasConnected = true;
        while (hasConnected) {
            Set<String> reached = reached(drawing.design());
            List<Component> uncalled = drawing.design().components().values().stream()
                    .filter(part -> !reached.contains(part.name()))
                    .toList();
            hasConnected = uncalled.stream().anyMatch(part -> subscribe(part, reached))
                    || uncalled.stream().anyMatch(this::poll)
                    || drawing.design().components().values().stream().anyMatch(this::subscribeToDeadEnd);
        }
    }

    /// A service that only reads have reached so far may be what a queue of writes is waiting for.
    private boolean subscribeToDeadEnd(Component service) {
        Set<String> deadEnds = service.allCalls()
                .map(drawing::callee)
                .filter(queue -> queue.is(ComponentKind.QUEUE)
                        && queue.allCalls().findAny().isEmpty())
                .map(Component::name)
                .filter(drawing::isWritten)
                .collect(Collectors.toSet());
        return !deadEnds.isEmpty() && !drawing.isWritten(service.name()) && subscribe(service, deadEnds);
    }

    private boolean subscribe(Component consumer, Set<String> reached) {
        boolean hasSubscribed = false;
        for (Call arrow : consumer.allCalls().toList()) {
            Component queue = drawing.callee(arrow);
            // Otherwise, it's probably a producer for a feature that the interview doesn't cover.
            boolean consumes = kind(consumer) == ComponentKind.WORKER
                    || (kind(consumer).isProgram() && queue.allCalls().findAny().isEmpty());
            if (consumes && queue.is(ComponentKind.QUEUE) && reached.contains(queue.name())) {
                drawing.change(drawing.design()
                        .with(drawing.part(consumer.name()).without(arrow::equals))
                        .with(queue.calling(arrow.redirected(consumer.name()).withoutWaiting())));
                drawing.remark("%s consumes from %s.", consumer, queue);
                hasSubscribed = true;
            }
        }
        return hasSubscribed;
    }

    /// An outbox relay, or a scheduler that looks for due jobs often enough.
    private boolean poll(Component poller) {
        List<Component> callers = drawing.design().components().values().stream()
                .filter(part -> calls(part, poller))
                .toList();
        // Workers that a scheduler starts run on its schedule.
        Optional<Deployment.Scheduled> schedule = Stream.concat(Stream.of(poller), callers.stream())
                .map(Component::deployment)
                .filter(Deployment.Scheduled.class::isInstance)
                .map(Deployment.Scheduled.class::cast)
                .findFirst();
        boolean polls = schedule.isPresent()
                ? poller.allCalls().anyMatch(call -> !drawing.isWritten(call.to()))
                : kind(poller) == ComponentKind.WORKER && callers.isEmpty();
        Optional<Call> arrow = poller.allCalls()
                .filter(call -> kind(drawing.callee(call)).isDurable() && drawing.isWritten(call.to()))
                .findFirst();
        if (!polls || arrow.isEmpty() || poller.allCalls().count() < 2) {
            return false;
        }
        // If nothing is missing, it may just as well write to that store, for a feature that isn't covered.
        if (drawing.unmet(CycleResolver.resolve(drawing.design())).isEmpty()) {
            return false;
        }
        Component store = drawing.callee(arrow.get());
        if (schedule.filter(it -> it.every() > drawing.freshness()).isPresent()) {
            drawing.remark(BackgroundArrows.TOO_RARE, poller, store);
            return false;
        }
        Call feed = arrow.get().redirected(poller.name()).withoutWaiting();
        boolean isBulk = schedule.isPresent()
                && poller.allCalls()
                        .map(drawing::callee)
                        .allMatch(part -> kind(part).isDurable() || part.is(ComponentKind.CACHE));
        if (isBulk) {
            // Every write gets there, but the only load is the scheduler's own jobs.
            drawing.change(drawing.design().with(store.calling(feed.withTimes(0))));
        } else {
            // One query fetches many rows, so it isn't a call for each.
            drawing.change(
                    drawing.design().with(poller.without(arrow.get()::equals)).with(store.calling(feed)));
        }
        return true;
    }

    private static boolean calls(Component from, Component to) {
        return from.allCalls().anyMatch(call -> call.to().equals(to.name()));
    }

    private static Set<String> reached(Architecture design) {
        return design.requests().stream()
                .flatMap(type -> CandidateDesign.reachable(design, type.entry()).stream())
                .map(Component::name)
                .collect(Collectors.toSet());
    }
}
