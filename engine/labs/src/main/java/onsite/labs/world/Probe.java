package onsite.labs.world;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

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
    private static final int LOOP_CRASHES = 24;
    private static final int LOOP_DELETES = 3;

    /// Crashes a server when it renames or deletes a file, unless it's recovering. It loses what it hasn't synced.
    ///
    /// @param from the earliest time
    /// @param skipped how many of those steps pass first
    /// @param crashes how many of the following ones are hit
    /// @param place which step of a call counts, from its end: 1 for the last, and 0 for any
    public record FileSwap(int from, int skipped, int crashes, Moment moment, int place) {
        public enum Moment {
            BEFORE_RENAMING,
            AFTER_RENAMING,
            BEFORE_DELETING,
            BEFORE_RENAMING_OR_DELETING
        }

        public FileSwap(int from, int skipped, int crashes, Moment moment) {
            this(from, skipped, crashes, moment, 0);
        }

        boolean isStep(int now, SimulatedServer server, ServerAction action) {
            return now >= from
                    && !server.cause.equals(HandlerCall.START)
                    && matches(action)
                    && (place == 0 || server.todo.stream().filter(this::matches).count() == place);
        }

        private boolean matches(ServerAction action) {
            return switch (moment) {
                case BEFORE_RENAMING, AFTER_RENAMING -> action.kind() == ServerAction.Kind.RENAME;
                case BEFORE_DELETING -> action.kind() == ServerAction.Kind.DELETE;
                case BEFORE_RENAMING_OR_DELETING ->
                    action.kind() == ServerAction.Kind.RENAME || action.kind() == ServerAction.Kind.DELETE;
            };
        }
    }

    public Probe(Story story, Set<String> triggers, boolean crashesAll) {
        this(story, triggers, crashesAll, Optional.empty());
    }

    public static Probe of(Story story, FileSwap swap) {
        return new Probe(story, Set.of(), false, Optional.of(swap));
    }

    /// Returns probes that each crash at the same rename or delete again and again, so that leftovers add up.
    public static List<Probe> crashLoops(Story story) {
        return IntStream.rangeClosed(0, LOOP_DELETES)
                .mapToObj(it -> new FileSwap(
                        0,
                        0,
                        LOOP_CRASHES,
                        it == 0 ? FileSwap.Moment.BEFORE_RENAMING : FileSwap.Moment.BEFORE_DELETING,
                        it))
                .map(it -> of(story, it))
                .toList();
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
