package onsite.labs.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Adds faults to a run, and crashes or pauses servers when a fault says so.
final class FaultInjector {
    final Map<String, Integer> habits = new TreeMap<>();

    /// The crashes that stopped a running server.
    final List<Fault> crashes = new ArrayList<>();

    /// The crashes that were [requested][ClientRequest#RESTART]. They aren't among the story's faults.
    final List<Fault> restarts = new ArrayList<>();

    /// Empty once its fault has been injected.
    Optional<Probe> probe = Optional.empty();

    private int swapSteps;

    private final SimulatedRun run;
    private final Optional<RandomFaultInjector> chaos;
    private final Optional<StorageCrashInjector> powerCuts;

    FaultInjector(SimulatedRun run, Optional<RandomFaultInjector> chaos) {
        this.run = run;
        this.chaos = chaos;
        boolean cutsPower = chaos.isPresent() && run.settings.isStorageLab();
        this.powerCuts = cutsPower ? chaos.map(it -> it.powerCuts(run.story())) : Optional.empty();
    }

    /// Gives the fault injectors a chance to strike before an action.
    void before(SimulatedServer server, ServerAction action) {
        int now = run.now();
        if (probe.isPresent() && now < run.calmSince() && probe.get().isTriggeredBy(action)) {
            probe.get().faults(run, server).forEach(this::add);
            probe = Optional.empty();
        } else if (probe.flatMap(Probe::swap)
                .filter(it -> now < run.calmSince() && it.isStep(now, server, action))
                .isPresent()) {
            Probe.FileSwap swap = probe.flatMap(Probe::swap).orElseThrow();
            int step = swapSteps++ - swap.skipped();
            if (step >= 0 && step < swap.crashes()) {
                add(Fault.crash(now, now + StorageCrashInjector.DOWN_MILLISECONDS, server.name)
                        .with(server.done(now) + (swap.moment() == Probe.FileSwap.Moment.AFTER_RENAMING ? 1 : 0), 0));
            }
        } else if (chaos.isEmpty()) {
            habits.merge(action.family(), 1, Integer::sum);
        } else if (now < run.calmSince() && powerCuts.isPresent()) {
            powerCuts.get().strike(now, server, action).forEach(this::add);
        } else if (now < run.calmSince() && chaos.get().hasMore()) {
            boolean mayLose = action.kind() == ServerAction.Kind.SEND
                    && run.cluster.has(action.target())
                    && run.network().mayLose(server.name, action.target());
            chaos.get()
                    .strike(new RandomFaultInjector.Moment(now, server, action, mayLose), run.servers())
                    .forEach(this::add);
        }
    }

    void add(Fault fault) {
        run.faults.add(fault);
        if (fault.kind() == Fault.Kind.CRASH) {
            // Crash at the end of this millisecond, even if the server takes fewer actions than expected.
            run.agenda.late(fault.at(), fault.server(), () -> crash(run.cluster.server(fault.server()), fault));
        } else if (fault.kind() == Fault.Kind.PAUSE) {
            run.agenda.early(fault.at(), EventScheduler.Early.PAUSE, () -> pause(fault));
        }
    }

    private void pause(Fault fault) {
        SimulatedServer server = run.cluster.server(fault.server());
        if (server.up) {
            server.pausedUntil = Math.max(server.pausedUntil, fault.until());
            if (!server.busy) {
                run.cluster.free(server);
            }
        }
    }

    /// Crashes the server if a crash is due before its next action, and returns whether it did.
    boolean crashes(SimulatedServer server) {
        for (Fault fault : run.faults.at(run.now())) {
            if (fault.at() == run.now()
                    && fault.hits(Fault.Kind.CRASH, server.name)
                    && fault.amount() <= server.done(run.now())) {
                crash(server, fault);
                return true;
            }
        }
        return false;
    }

    /// Crashes the server as soon as it's between two calls.
    ///
    /// @param then runs when it's down, for whatever reason
    void restart(String name, Runnable then) {
        SimulatedServer server = run.cluster.server(name);
        if (!server.up) {
            then.run();
            return;
        }
        server.afterCrash.add(then);
        run.cluster.whenFree(server, () -> {
            int now = run.now();
            restarts.add(Fault.crash(now, now + StorageCrashInjector.DOWN_MILLISECONDS, name));
            crash(server, restarts.getLast());
        });
    }

    private void crash(SimulatedServer server, Fault fault) {
        if (server.up) {
            crashes.add(fault);
            server.crash();
            run.disks.crash(server, fault);
            run.agenda.at(fault.until(), () -> run.cluster.start(server));
            if (run.settings.isStorageLab()) {
                run.clients.disconnect(server.name);
            }
        }
    }
}
