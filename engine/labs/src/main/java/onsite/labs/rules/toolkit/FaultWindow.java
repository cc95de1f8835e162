package onsite.labs.rules.toolkit;

import java.util.List;
import java.util.Set;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// A fault, and the time span in which servers can notice it.
///
/// @param over when it has ended, and the last message or sync that it delayed has completed
public record FaultWindow(Fault fault, int over) {
    /// @param run must have no permanent faults
    public static List<FaultWindow> all(SimulatedRun run) {
        return run.faults().stream()
                .map(it -> new FaultWindow(it, Math.min(it.until(), run.calmSince()) + lag(run, it)))
                .toList();
    }

    /// Delays add up while faults overlap.
    private static int lag(SimulatedRun run, Fault fault) {
        if (!delays(fault)) {
            return 0;
        }
        return run.faults().stream()
                .filter(it -> delays(it) && it.servers().equals(fault.servers()))
                .filter(it -> it.overlaps(fault.at(), fault.until() - 1))
                .mapToInt(Fault::amount)
                .sum();
    }

    private static boolean delays(Fault fault) {
        return fault.kind() == Kind.LATE || fault.kind() == Kind.TWICE || fault.kind() == Kind.SLOW_DISK;
    }

    /// Whether the story has only these kinds of faults, all of them end, and no message takes 2
    /// seconds.
    public static boolean areWithin(Story story, Set<Kind> kinds) {
        return story.faults().stream().allMatch(it -> kinds.contains(it.kind()) && it.until() != Fault.FOREVER)
                && story.hasBoundedDelays();
    }

    public boolean is(Kind kind) {
        return fault.kind() == kind;
    }

    /// Whether it overlaps this inclusive time range.
    public boolean touches(int from, int to) {
        return fault.at() <= to && from <= over;
    }
}
