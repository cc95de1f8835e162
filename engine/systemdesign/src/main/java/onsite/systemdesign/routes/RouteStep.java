package onsite.systemdesign.routes;

import onsite.exercise.KebabCaseEnum;

/// One hop of a request. The components are part of the data format.
///
/// @param from a part, or [#CLIENTS]
/// @param given whether it reads data that the interview takes as given
/// @param onMiss whether it only follows a miss in a cache
/// @param beforeReply whether the client waits for it
public record RouteStep(
        String from, String to, boolean reads, boolean writes, boolean given, boolean onMiss, boolean beforeReply) {
    public static final String CLIENTS = "Clients";

    /// What a step does, as the candidate picks it.
    public enum Action implements KebabCaseEnum {
        CALLS("calls"),
        READS("reads from"),
        READS_GIVEN("reads given data from"),
        READS_ON_MISS("on a miss, reads from"),
        WRITES("writes to");

        private final String words;

        Action(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }

        public RouteStep step(String from, String to, boolean beforeReply) {
            return new RouteStep(
                    from,
                    to,
                    this != CALLS && this != WRITES,
                    this == WRITES,
                    this == READS_GIVEN,
                    this == READS_ON_MISS,
                    beforeReply);
        }
    }

    public Action action() {
        if (writes || !reads) {
            return writes ? Action.WRITES : Action.CALLS;
        }
        if (given) {
            return Action.READS_GIVEN;
        }
        return onMiss ? Action.READS_ON_MISS : Action.READS;
    }

    static RouteStep of(RouteNotes.Step noted) {
        return new RouteStep(
                noted.from(), noted.to(), noted.reads(), noted.writes(), noted.given(), noted.onMiss(), true);
    }

    static RouteStep plain(String from, String to) {
        return new RouteStep(from, to, false, false, false, false, true);
    }

    boolean hasSameEnds(RouteStep other) {
        return from.equals(other.from) && to.equals(other.to);
    }

    RouteStep between(String caller, String callee) {
        return new RouteStep(caller, callee, reads, writes, given, onMiss, beforeReply);
    }

    RouteStep afterMissIn(String cache) {
        return new RouteStep(cache, to, reads, writes, given, true, beforeReply);
    }
}
