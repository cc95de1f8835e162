package onsite.labs.world;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import onsite.labs.world.Fault.Kind;

/// Takes the place of [Chaos] in a lab [about disks][Rules#isAboutDisks]: crashes a server before
/// or after any write, sync, rename or reply. For one run.
///
/// The rarer a step is, the more likely it's hit. So the sync in a merge gets nearly as many
/// crashes as the one after each `put`, whatever the program's design is.
final class PowerCuts {
    /// So short that hardly any request finds the server down.
    static final int DOWN_MILLISECONDS = 2;

    private static final double[] CHANCES = {0.02, 0.05, 0.12};

    /// A crash during a sync, or after a reply, while writes aren't synced.
    private static final int MORE_LIKELY = 3;

    /// So many crashes are kept for steps that have happened at most `RARE` times.
    private static final int RESERVE = 12;

    private static final int RARE = 4;

    /// It makes no difference whether so many writes aren't synced, or more.
    private static final int MANY = 5;

    private final Random random;
    private final Set<Kind> kinds;
    private final double chance;

    /// Nothing happens before, so that some runs have their crashes left when they get far.
    private final int from;

    private final Map<Integer, Integer> seen = new HashMap<>();
    private int left;
    private int before;
    private int last = -1;

    /// @param faults as for [Chaos]
    PowerCuts(Rules rules, Story story, Random random, int faults) {
        this.random = random;
        this.kinds = rules.faults();
        this.chance = CHANCES[random.nextInt(CHANCES.length)];
        int end = story.requests().stream().mapToInt(Request::at).max().orElse(0);
        this.from = random.nextBoolean() ? 0 : random.nextInt(end + 1);
        this.left = kinds.contains(Kind.CRASH) ? 2 * faults + RESERVE : 0;
    }

    /// @param action what the server is about to do
    List<Fault> strike(int now, Server server, Action action) {
        int step = step(action);
        int unsynced = server.disk.unsyncedWrites();
        boolean recovers = server.cause.equals(Call.START);
        int situation =
                List.of(before, step, Math.min(unsynced, MANY), recovers).hashCode();
        int times = seen.merge(situation, 1, Integer::sum);
        before = step;
        boolean decides = unsynced > 0 && (action.kind() == Action.Kind.REPLY || action.kind() == Action.Kind.SYNC);
        double likelihood = chance * (decides ? MORE_LIKELY : 1) / Math.sqrt(times);
        int reserve = times <= RARE ? 0 : RESERVE;
        if (left <= reserve || now < from || now <= last || random.nextDouble() >= likelihood) {
            return List.of();
        }
        left--;
        last = now;
        boolean after = decides || action.kind() == Action.Kind.SYNC || random.nextBoolean();
        return cut(now, server.name, server.done(now) + (after ? 1 : 0), unsynced);
    }

    /// The same for files whose names differ only in their numbers.
    private static int step(Action action) {
        int step = action.kind().name().hashCode();
        for (int i = 0; i < action.target().length(); i++) {
            char next = action.target().charAt(i);
            step = Character.isDigit(next) ? step : 31 * step + next;
        }
        return step;
    }

    private List<Fault> cut(int now, String server, int done, int unsynced) {
        boolean reordered = kinds.contains(Kind.REORDERED) && unsynced > 1 && random.nextInt(3) == 0;
        int kept = random.nextInt(3) == 0 ? 0 : random.nextInt(unsynced + 1);
        var faults = new ArrayList<Fault>();
        if (reordered) {
            faults.add(Fault.of(Kind.REORDERED, now, now + 1, 0, server));
        }
        if (kinds.contains(Kind.TORN) && random.nextInt(3) < (reordered ? 1 : 2)) {
            // A write of which only the last byte is missing looks the most like a whole one.
            int thousandths = random.nextInt(4) == 0 ? 1_000 : random.nextInt(1_000);
            faults.add(Fault.of(Kind.TORN, now, now + 1, thousandths, server));
        }
        faults.add(Fault.crash(now, now + DOWN_MILLISECONDS, server).with(done, reordered ? Math.max(1, kept) : kept));
        return faults;
    }
}
