package onsite.labs.world;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// An injected fault, active from `at` to just before `until`.
///
/// @param until [#FOREVER] if it's permanent, even after all other faults have ended
/// @param servers the targets; see [Kind] for their meaning and that of `amount`
/// @param kept for a crash: how many unsynced writes to each file survive
public record Fault(Kind kind, int at, int until, List<String> servers, int amount, int kept) {
    public static final int FOREVER = Integer.MAX_VALUE;

    /// The `amount` of a crash that lets the server finish its actions in this millisecond.
    public static final int AFTER_EVERYTHING = 999;

    /// The longest delay in labs that promise delivery within 2 seconds.
    public static final int DELAY_MAX = 1_990;

    /// A duration that exceeds the timeouts that people treat as infinite.
    public static final int VERY_LONG_MILLIS = 65_000;

    public static final Set<Kind> LINKS = Set.of(Kind.LOST, Kind.LATE, Kind.TWICE);
    public static final Set<Kind> NETWORK = Set.of(Kind.CUT, Kind.LOST, Kind.LATE, Kind.TWICE);
    public static final Set<Kind> NETWORK_AND_CRASHES = Set.of(Kind.CUT, Kind.LOST, Kind.LATE, Kind.TWICE, Kind.CRASH);
    public static final Set<Kind> NETWORK_AND_SERVERS =
            Set.of(Kind.CUT, Kind.LOST, Kind.LATE, Kind.TWICE, Kind.CRASH, Kind.PAUSE, Kind.SLOW_DISK);

    public enum Kind {
        /// The server crashes after `amount` more actions in this millisecond.
        CRASH,
        /// The server freezes without noticing, as in a garbage collection pause.
        PAUSE,
        /// A network partition between these servers and the others.
        CUT,
        /// Messages from the first server to the second are dropped.
        LOST,
        /// Messages from the first server to the second take `amount` milliseconds longer.
        LATE,
        /// Messages from the first server to the second arrive again, `amount` milliseconds later.
        TWICE,
        /// The server's syncs take `amount` milliseconds longer.
        SLOW_DISK,
        /// The server's clock is `amount` milliseconds behind. Its timers aren't affected.
        CLOCK,
        /// All servers draw the same random numbers, so that their timeouts collide. `servers` is empty.
        SAME_LUCK,
        /// Only `amount` more bytes fit on the server's disk than it holds when this begins.
        FULL_DISK,
        /// A crash tears the first write that it doesn't keep, after `amount` thousandths of its changed bytes.
        TORN,
        /// A crash keeps the server's last writes instead of the first ones to each file.
        REORDERED;

        public boolean hitsLink() {
            return this == LOST || this == LATE || this == TWICE;
        }
    }

    public Fault {
        servers = List.copyOf(servers);
        int needed = kind.hitsLink() ? 2 : kind == Kind.SAME_LUCK ? 0 : 1;
        if (at < 0 || until <= at || servers.size() < needed || amount < 0 || kept < 0) {
            throw new IllegalArgumentException(
                    "%s of %s from %d to %d ms isn't possible".formatted(kind, servers, at, until));
        }
    }

    public static Fault of(Kind kind, int at, int until, int amount, String... servers) {
        return new Fault(kind, at, until, List.of(servers), amount, 0);
    }

    public static Fault crash(int at, int until, String server) {
        return of(Kind.CRASH, at, until, AFTER_EVERYTHING, server);
    }

    /// Returns the affected server; for a link fault, the sender.
    public String server() {
        return servers.getFirst();
    }

    public boolean hits(Kind some, String server) {
        return kind == some && server().equals(server);
    }

    /// Whether it's a partition with these servers on different sides.
    public boolean separates(String one, String other) {
        return kind == Kind.CUT && servers.contains(one) != servers.contains(other);
    }

    public boolean lasts(int time) {
        return at <= time && time < until;
    }

    /// Whether it's active at any time from `from` to `to`, inclusive.
    public boolean overlaps(int from, int to) {
        return at <= to && from <= until;
    }

    /// Returns the same fault moved to another start time.
    public Fault at(int time) {
        int from = Math.max(kind == Kind.SAME_LUCK ? 0 : 1, time);
        return during(from, until == FOREVER ? FOREVER : from + until - at);
    }

    public Fault during(int from, int to) {
        return new Fault(kind, from, to, servers, amount, kept);
    }

    public Fault with(int otherAmount, int otherKept) {
        return new Fault(kind, at, until, servers, otherAmount, otherKept);
    }

    Fault among(UnaryOperator<String> name) {
        return new Fault(kind, at, until, servers.stream().map(name).toList(), amount, kept);
    }
}
