package onsite.labs.world;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A story that's aimed at one program, with a fault that waits for the right moment. Once that has come, the fault
/// is part of the [recorded story][SimulatedRun#recordedStory] like any other.
///
/// The fault hits a server right after it responds to one of the `triggers`. The server crashes, or is cut off if the
/// stage only allows that.
///
/// @param triggers the [addresses][#address] of requests
/// @param crashesAll whether the other servers crash, too
/// @param swap crashes that wait for a server to replace its files
public record Probe(Story story, Set<String> triggers, boolean crashesAll, Optional<FileSwap> swap) {
    private static final int CUT_MILLISECONDS = 1_000;

    /// Crashes a server when it renames or deletes a file, unless it's recovering. It loses what it hasn't synced.
    ///
    /// @param from the earliest time
    /// @param skipped how many of those steps pass first
    /// @param crashes how many of the following ones are hit
    public record FileSwap(int from, int skipped, int crashes, Moment moment) {
        public enum Moment {
            BEFORE_RENAMING,
            AFTER_RENAMING,
            BEFORE_RENAMING_OR_DELETING
        }

        boolean isStep(int now, SimulatedServer server, ServerAction action) {
            return now >= from
                    && !server.cause.equals(HandlerCall.START)
                    && (action.kind() == ServerAction.Kind.RENAME
                            || (moment == Moment.BEFORE_RENAMING_OR_DELETING
                                    && action.kind() == ServerAction.Kind.DELETE));
        }
    }

    public Probe(Story story, Set<String> triggers, boolean crashesAll) {
        this(story, triggers, crashesAll, Optional.empty());
    }

    public static Probe of(Story story, FileSwap swap) {
        return new Probe(story, Set.of(), false, Optional.of(swap));
    }

    public Probe {
        triggers = Set.copyOf(triggers);
    }

    public static Probe of(Story story, String... triggers) {
        return new Probe(story, Set.of(triggers), false);
    }

    /// Returns the address of a client's request.
    ///
    /// @param number from 1
    public static String address(int client, int number) {
        return "c" + client + "." + number;
    }

    boolean isTriggeredBy(ServerAction action) {
        return action.kind() == ServerAction.Kind.REPLY && triggers.contains(action.target());
    }

    /// Returns the faults that follow the server's next action.
    List<Fault> faults(SimulatedRun run, SimulatedServer server) {
        int now = run.now();
        if (!run.rules.mayCrash(server.name)) {
            return run.settings.faults().contains(Fault.Kind.CUT)
                    ? List.of(Fault.of(Fault.Kind.CUT, now + 1, now + CUT_MILLISECONDS, 0, server.name))
                    : List.of();
        }
        int back = now + StorageCrashInjector.DOWN_MILLISECONDS;
        return run.servers().stream()
                .filter(it -> it.equals(server.name) || (crashesAll && run.rules.mayCrash(it)))
                .map(it -> it.equals(server.name)
                        ? Fault.crash(now, back, it).with(server.done(now) + 1, 0)
                        : Fault.crash(now + 1, back, it))
                .toList();
    }
}
