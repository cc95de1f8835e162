package onsite.labs.rules.toolkit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.StoryRandom;

/// Generates short bursts of network faults, for labs with time-bounded guarantees. When a burst is over, all its
/// delayed messages have arrived.
public final class NetworkFaultBursts {
    /// The maximum length of a burst, in milliseconds.
    public static final int LENGTH = 500;

    /// The minimum milliseconds between two bursts.
    public static final int QUIET = 2_000;

    private static final List<Kind> KINDS = List.of(Kind.LOST, Kind.LATE, Kind.TWICE);

    private NetworkFaultBursts() {}

    /// Returns one burst in which messages are lost, delayed or duplicated.
    ///
    /// @param focus the server that is hit most often
    public static List<Fault> onLinks(StoryRandom random, int start, List<String> servers, String focus) {
        var faults = new ArrayList<Fault>();
        var delayed = new HashSet<List<String>>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            Kind kind = random.pick(KINDS);
            int at = start + (random.nextBoolean() ? 0 : random.nextInt(100));
            int room = start + LENGTH - at;
            int length = kind == Kind.LOST && random.nextBoolean() ? room : 10 + random.nextInt(200);
            int amount = kind == Kind.LOST ? 0 : delay(random, start, at + length);
            String server = random.nextBoolean() ? focus : random.pick(servers);
            for (List<String> link : links(random, server, servers)) {
                // Two delays on one link would add up.
                if (kind == Kind.LOST || delayed.add(link)) {
                    faults.add(new Fault(kind, at, at + length, link, amount, 0));
                }
            }
        }
        return faults;
    }

    /// Returns one burst on all links of a server. First, its messages are lost, delayed or duplicated. Then they
    /// may be lost, so that only the old ones arrive.
    public static List<Fault> around(StoryRandom random, int start, List<String> servers, String server) {
        var faults = new ArrayList<Fault>();
        int directions = random.nextInt(3);
        for (boolean outgoing : directions == 0 ? List.of(true, false) : List.of(directions == 1)) {
            Kind kind = random.pick(KINDS);
            int middle = start + 20 + random.nextInt(130);
            int amount = kind == Kind.LOST ? 0 : delay(random, start, middle);
            boolean thenLost = random.nextBoolean();
            for (List<String> link : links(server, servers, outgoing)) {
                faults.add(new Fault(kind, start, middle, link, amount, 0));
                if (thenLost) {
                    faults.add(new Fault(Kind.LOST, middle, start + LENGTH, link, 0, 0));
                }
            }
        }
        return faults;
    }

    /// Picks a delay for messages sent before `until` that still ends within the burst. Often, it's the maximum.
    public static int delay(StoryRandom random, int start, int until) {
        int max = start + LENGTH - until - SimulatedNetwork.MILLISECONDS;
        return random.oneIn(4) ? max : 1 + random.nextInt(max);
    }

    /// Picks one or all links, to or from the server.
    private static List<List<String>> links(StoryRandom random, String server, List<String> servers) {
        List<List<String>> all = links(server, servers, random.nextBoolean());
        return random.nextBoolean() ? all : List.of(random.pick(all));
    }

    /// Returns all of a server's outgoing links, or all incoming ones.
    public static List<List<String>> links(String server, List<String> servers, boolean outgoing) {
        return servers.stream()
                .filter(other -> !other.equals(server))
                .map(other -> outgoing ? List.of(server, other) : List.of(other, server))
                .toList();
    }

    /// Whether these faults form bursts that are short enough, and far enough apart.
    public static boolean areWithinLimits(List<Fault> faults) {
        long start = Integer.MIN_VALUE;
        long end = Integer.MIN_VALUE;
        for (Fault fault :
                faults.stream().sorted(Comparator.comparingInt(Fault::at)).toList()) {
            if (fault.at() >= end + QUIET) {
                start = fault.at();
            }
            end = Math.max(end, over(fault, faults));
            if (end > start + LENGTH) {
                return false;
            }
        }
        return true;
    }

    private static long over(Fault fault, List<Fault> all) {
        if (fault.amount() == 0) {
            return fault.until();
        }
        long delay = all.stream()
                .filter(it -> it.servers().equals(fault.servers()) && it.overlaps(fault.at(), fault.until()))
                .mapToLong(Fault::amount)
                .sum();
        return delay + fault.until() + SimulatedNetwork.MILLISECONDS;
    }
}
