package onsite.simulation.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentOverrides;
import onsite.simulation.design.Distribution;
import org.jspecify.annotations.Nullable;

/// A component at runtime: its servers, and the queue of visits that wait for one.
final class QueueingStation {
    final SimulationState world;
    private final Component component;
    private final List<ComponentOverrides> changes = new ArrayList<>();
    private final ArrayDeque<ComponentVisit> queue = new ArrayDeque<>();
    private final @Nullable SimulatedLruCache keys;
    private final boolean blocking;
    private final double shed;
    private final @Nullable String effect;

    // The current settings.
    private int servers;
    private int queueMax;
    private Distribution service;
    private double errors;
    private boolean caches;

    /// The fixed hit rate, used unless `keys` decides.
    private double hits;

    private boolean keysDecide;

    private DownstreamStep[] calls = DownstreamStep.NONE;
    private DownstreamStep[] callsAfterMiss = DownstreamStep.NONE;

    private int busy;
    private double busySince;
    private ComponentCounters counts = new ComponentCounters();

    QueueingStation(SimulationState world, Component component) {
        this.world = world;
        this.component = component;
        blocking = component.blocking();
        shed = component.shed();
        effect = component.effect().orElse(null);
        keys = component.cache().orElse(null) instanceof CacheModel.Keys rule
                ? new SimulatedLruCache(world, rule)
                : null;
        service = component.service();
        busySince = world.eventQueue.now;
        use(component);
    }

    void connect(DownstreamStep[] always, DownstreamStep[] afterMiss) {
        calls = always;
        callsAfterMiss = afterMiss;
    }

    private void use(Component now) {
        busy(0);
        servers = now.servers();
        queueMax = now.queue();
        service = now.service();
        errors = now.errors();
        caches = now.cache().isPresent();
        keysDecide = now.cache().orElse(null) instanceof CacheModel.Keys;
        hits = now.cache().orElse(null) instanceof CacheModel.Hits fixed ? fixed.share() : 0;
        while (busy < servers && !queue.isEmpty()) {
            busy(1);
            startNext();
        }
    }

    void change(ComponentOverrides settings) {
        changes.add(settings);
        useChanges();
    }

    void undo(ComponentOverrides settings) {
        changes.remove(settings);
        useChanges();
    }

    private void useChanges() {
        Component now = component;
        for (ComponentOverrides each : changes) {
            now = each.appliedTo(now);
        }
        use(now);
    }

    void flush() {
        if (keys != null) {
            keys.flush();
        }
    }

    /// The number of requests in service or in the queue.
    int requests() {
        return busy + queue.size();
    }

    void arrive(ComponentVisit visit) {
        counts.arrived++;
        if (errors > 0 && world.random.nextDouble() < errors) {
            counts.failed++;
            visit.refuse();
        } else if (busy < servers) {
            busy(1);
            start(visit);
        } else if (queue.size() < queueMax) {
            queue.add(visit);
        } else {
            counts.rejected++;
            visit.refuse();
        }
    }

    void timedOut() {
        counts.timedOut++;
    }

    private void busy(int more) {
        double now = world.eventQueue.now;
        counts.busySeconds += busy * (now - busySince);
        counts.serverSeconds += servers * (now - busySince);
        busySince = now;
        busy += more;
    }

    private void start(ComponentVisit visit) {
        counts.started++;
        counts.waitSeconds += world.eventQueue.now - visit.since;
        world.eventQueue.after(service.sample(world.random), visit);
    }

    /// Called when a visit's service ends.
    void served(ComponentVisit visit) {
        if (effect != null) {
            visit.request.tookEffect(effect, this, visit.attempt);
        }
        if (!blocking) {
            release();
        }
        if (!caches) {
            visit.follow(calls);
        } else if (visit.write) {
            visit.follow(callsAfterMiss);
        } else if (keys == null || !keysDecide) {
            visit.follow(world.random.nextDouble() < hits ? calls : callsAfterMiss);
        } else {
            switch (keys.lookUp(visit)) {
                case HIT -> visit.follow(calls);
                case MISS -> visit.follow(callsAfterMiss);
                case LOADING -> {
                    // The visit that loads the value will continue this one.
                }
            }
        }
    }

    /// Called when all of a visit's calls have ended.
    void left(ComponentVisit visit, boolean ok) {
        if (blocking) {
            release();
        }
        if (keys != null && visit.key >= 0) {
            keys.loaded(visit, ok);
        }
    }

    /// Frees a server, or gives it to the oldest visit in the queue.
    private void release() {
        if (queue.isEmpty() || busy > servers) {
            busy(-1);
        } else {
            startNext();
        }
    }

    private void startNext() {
        ComponentVisit next = queue.remove();
        while (world.eventQueue.now - next.since > shed) {
            counts.rejected++;
            next.refuse();
            if (queue.isEmpty()) {
                busy(-1);
                return;
            }
            next = queue.remove();
        }
        start(next);
    }

    /// Returns the counters since the last call, and resets them.
    ComponentCounters counted() {
        busy(0);
        ComponentCounters past = counts;
        counts = new ComponentCounters();
        return past;
    }
}
