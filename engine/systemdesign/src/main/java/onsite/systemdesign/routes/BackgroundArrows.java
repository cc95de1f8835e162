package onsite.systemdesign.routes;

import static onsite.systemdesign.faults.CandidateDesign.kind;

import java.util.List;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Deployment;
import onsite.simulation.design.OfferedLoad;
import onsite.systemdesign.RequestPathRequirement;

/// Finds the arrows that nobody waits for, though the drawing doesn't say so. One of the [DrawingConventions].
record BackgroundArrows(InterpretedDrawing drawing) {
    static final String TOO_RARE = "%s runs too rarely to pick up the writes to %s in time.";
    private static final String PUBLISHES = "Writes to %s go on to %s in the background.";

    void apply() {
        drawing.forEachPart(this::publishChanges);
        drawing.forEachPart(this::readInBatches);
        drawing.forEachPart(this::acknowledge);
        drawing.forEachPart(this::handOver);
        drawing.forEachPart(this::archiveInBatches);
        findWorkers();
    }

    /// Change data capture and replication: only writes leave a store, and the writer doesn't wait for that.
    private void publishChanges(Component store) {
        if (!kind(store).isDurable()
                || store.is(ComponentKind.INDEX)
                || drawing.writes().isEmpty()) {
            return;
        }
        drawing.change(drawing.design().with(store.withCalls(call -> {
            if (call.kinds().isEmpty()) {
                drawing.remark(PUBLISHES, store, drawing.callee(call));
                return call.withKinds(drawing.writes()).withoutWaiting();
            }
            return drawing.writes().containsAll(call.kinds())
                            && !kind(drawing.callee(call)).isDurable()
                    ? call.withoutWaiting()
                    : call;
        })));
    }

    /// A scheduler behind a database, or a job behind a data lake, doesn't run for each write unless it has to.
    private void readInBatches(Component store) {
        if (!store.is(ComponentKind.DATABASE) && !store.is(ComponentKind.STORAGE)) {
            return;
        }
        for (Call feed : store.onwardCalls()
                .filter(call -> call.times() > 0 && !call.waits())
                .toList()) {
            Component job = drawing.callee(feed);
            boolean mayBeBatch = job.is(ComponentKind.SCHEDULER)
                    || job.is(ComponentKind.SERVICE)
                    || (job.is(ComponentKind.WORKER) && store.is(ComponentKind.STORAGE));
            Component batched =
                    drawing.part(store.name()).withCalls(call -> call.equals(feed) ? call.withShare(0) : call);
            if (mayBeBatch && drawing.changeIfHarmless(batched)) {
                drawing.retract(PUBLISHES, store, job);
                drawing.remark("Onsite assumes that %s reads %s in batches, not after each write.", job, store);
            } else if (job.deployment() instanceof Deployment.Scheduled schedule
                    && schedule.every() > drawing.freshness()) {
                drawing.change(drawing.design().with(batched));
                drawing.retract(PUBLISHES, store, job);
                drawing.remark(TOO_RARE, job, store);
            }
        }
    }

    /// A producer waits until the queue has its message, but not for the consumers, unless it needs their answer.
    private void acknowledge(Component queue) {
        if (queue.is(ComponentKind.QUEUE) && queue.allCalls().anyMatch(Call::waits)) {
            drawing.changeIfHarmless(queue.withCalls(Call::withoutWaiting));
        }
    }

    /// No request waits for workers, unless the arrow says so, or a requirement needs their answer.
    private void handOver(Component part) {
        if (part.is(ComponentKind.WORKER)) {
            return;
        }
        DrawnArrows written = drawing.written();
        drawing.changeIfHarmless(part.withCalls(call -> {
            boolean isDrawn = written.shape(call.to()).isPresent();
            boolean isOpen = !written.sets(Decision.Name.BEFORE_REPLY, part.name(), call.to());
            return drawing.callee(call).is(ComponentKind.WORKER) && isDrawn && isOpen ? call.withoutWaiting() : call;
        }));
    }

    /// A sink from a queue to object storage writes one file for thousands of messages.
    private void archiveInBatches(Component queue) {
        if (!queue.is(ComponentKind.QUEUE)) {
            return;
        }
        drawing.change(drawing.design().with(queue.withCalls(call -> {
            Component sink = drawing.callee(call);
            if (call.waits()
                    || !sink.is(ComponentKind.STORAGE)
                    || sink.allCalls().anyMatch(next -> next.share() > 0 && next.times() > 0)) {
                return call;
            }
            drawing.remark("%s writes to %s in batches, which aren't simulated.", queue, sink);
            return call.withTimes(0);
        })));
    }

    /// A “Fan-out Service” that does the job of workers is one, with their speed.
    private void findWorkers() {
        List<RequestPathRequirement> unmet = drawing.unmet(drawing.design());
        if (unmet.stream()
                .noneMatch(need -> need.path().stream().anyMatch(kinds -> kinds.contains(ComponentKind.WORKER.id())))) {
            return;
        }
        for (Component service : OfferedLoad.of(drawing.design()).callersFirst()) {
            boolean onlyGetsWrites = drawing.writes().containsAll(drawing.arriving(service));
            if (service.is(ComponentKind.SERVICE) && onlyGetsWrites) {
                Architecture changed = drawing.design()
                        .with(service.withKind(ComponentKind.WORKER))
                        .withComponents(part -> part.withCalls(
                                call -> call.to().equals(service.name()) ? call.withoutWaiting() : call));
                List<RequestPathRequirement> left = drawing.unmet(changed);
                if (left.size() < unmet.size() && unmet.containsAll(left)) {
                    drawing.change(changed);
                    drawing.remark("%s runs in the background, as workers.", service);
                    return;
                }
            }
        }
    }
}
