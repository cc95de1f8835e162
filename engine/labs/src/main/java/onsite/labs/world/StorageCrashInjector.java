package onsite.labs.world;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.labs.world.Fault.Kind;

/// Injects crashes into one run of a [storage lab][LabSettings#isStorageLab], in place of [RandomFaultInjector]: before
/// or after any write, sync, rename or reply.
///
/// The rarer a step is, the more likely it's hit. So the sync in a compaction gets nearly as many crashes as the one
/// after each `put`, whatever the program's design is.
final class StorageCrashInjector {
    /// So short that hardly any request finds the server down.
    static final int DOWN_MILLISECONDS = 2;

    private static final double[] CHANCES = {0.02, 0.05, 0.12};

    /// The weight of a crash during a sync, or after a reply, while there are unsynced writes.
    private static final int MORE_LIKELY = 3;

    /// This many crashes are reserved for steps that have happened at most `RARE` times.
    private static final int RESERVE = 12;

    private static final int RARE = 4;

    /// Counts of unsynced writes from this one up are treated alike.
    private static final int MANY = 5;

    private final StoryRandom random;
    private final Set<Kind> kinds;
    private final double chance;

    /// The time of the earliest crash, so that some runs still have crashes left late in the story.
    private final int from;

    private final Map<Integer, Integer> seen = new HashMap<>();
    private int left;
    private int before;
    private int last = -1;

    /// @param faults as for [RandomFaultInjector]
    StorageCrashInjector(Set<Kind> kinds, Story story, StoryRandom random, int faults) {
        this.random = random;
        this.kinds = kinds;
        this.chance = CHANCES[random.nextInt(CHANCES.length)];
        int end = story.requests().stream().mapToInt(ClientRequest::at).max().orElse(0);
        this.from = random.nextBoolean() ? 0 : random.nextInt(end + 1);
        this.left = kinds.contains(Kind.CRASH) ? 2 * faults + RESERVE : 0;
    }

    /// @param action the server's next action
    List<Fault> strike(int now, SimulatedServer server, ServerAction action) {
        int step = step(action);
        int unsynced = server.disk.unsyncedWrites();
        boolean recovers = server.cause.equals(HandlerCall.START);
        int situation =
                List.of(before, step, Math.min(unsynced, MANY), recovers).hashCode();
        int times = seen.merge(situation, 1, Integer::sum);
        before = step;
        boolean decides =
                unsynced > 0 && (action.kind() == ServerAction.Kind.REPLY || action.kind() == ServerAction.Kind.SYNC);
        double likelihood = chance * (decides ? MORE_LIKELY : 1) / Math.sqrt(times);
        int reserve = times <= RARE ? 0 : RESERVE;
        if (left <= reserve || now < from || now <= last || random.nextDouble() >= likelihood) {
            return List.of();
        }
        left--;
        last = now;
        boolean after = decides || action.kind() == ServerAction.Kind.SYNC || random.nextBoolean();
        return cut(now, server.name, server.done(now) + (after ? 1 : 0), unsynced);
    }

    /// Hashes an action's kind and target, ignoring digits, so that numbered files count as the same.
    private static int step(ServerAction action) {
        int step = action.kind().name().hashCode();
        for (int i = 0; i < action.target().length(); i++) {
            char next = action.target().charAt(i);
            step = Character.isDigit(next) ? step : 31 * step + next;
        }
        return step;
    }

    private List<Fault> cut(int now, String server, int done, int unsynced) {
        boolean reordered = kinds.contains(Kind.REORDERED) && unsynced > 1 && random.oneIn(3);
        int kept = random.oneIn(3) ? 0 : random.nextInt(unsynced + 1);
        var faults = new ArrayList<Fault>();
        if (reordered) {
            faults.add(Fault.of(Kind.REORDERED, now, now + 1, 0, server));
        }
        if (kinds.contains(Kind.TORN) && random.nextInt(3) < (reordered ? 1 : 2)) {
            // A write that lacks only its last byte is the hardest to tell from a complete one.
            int thousandths = random.oneIn(4) ? 1_000 : random.nextInt(1_000);
            faults.add(Fault.of(Kind.TORN, now, now + 1, thousandths, server));
        }
        faults.add(Fault.crash(now, now + DOWN_MILLISECONDS, server).with(done, reordered ? Math.max(1, kept) : kept));
        return faults;
    }
}
