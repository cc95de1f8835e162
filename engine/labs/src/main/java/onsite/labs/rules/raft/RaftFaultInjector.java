package onsite.labs.rules.raft;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.StoryRandom;
import onsite.labs.world.StoryScript;

/// The faults that a [RaftStoryGenerator] chooses from. They begin in the next millisecond.
final class RaftFaultInjector {
    /// The duration of a fault that lasts until the network is [healed][#heal].
    private static final int UNTIL_HEALED = 10_000;

    private static final int DELAY_MAX = 2_000;

    /// Milliseconds after a vote request during which the replies are held back.
    private static final int VOTING_MILLIS = 40;

    /// Milliseconds that a candidate's vote requests get before it's cut off.
    private static final int VOTE_REQUEST_MILLIS = 5;

    private final StoryRandom random;
    private final StoryScript script;
    private final SimulatedRun run;
    private final List<Fault> unhealed = new ArrayList<>();

    RaftFaultInjector(StoryRandom random, StoryScript script) {
        this.random = random;
        this.script = script;
        this.run = script.run();
    }

    void heal() {
        unhealed.forEach(script::end);
        unhealed.clear();
    }

    /// Partitions these servers from the rest. A pair may also get duplicate messages, in case they count those as
    /// a majority.
    void cutOff(Collection<String> servers) {
        List<String> part = List.copyOf(new TreeSet<>(servers));
        unhealed.add(add(Kind.CUT, UNTIL_HEALED, 0, part));
        if (part.size() == 2 && random.oneIn(5)) {
            disturbLink(Kind.TWICE, random.logUniform(1, 20), part.getFirst(), part.getLast());
            disturbLink(Kind.TWICE, random.logUniform(1, 20), part.getLast(), part.getFirst());
        }
    }

    /// Drops these servers' outgoing messages. Unlike a partition, this spares those in flight.
    void mute(List<String> servers) {
        for (String from : servers) {
            for (String to : others(servers)) {
                disturbLink(Kind.LOST, 0, from, to);
            }
        }
    }

    /// Disturbs the messages in one direction until the network is healed.
    void disturbLink(Kind kind, int delay, String from, String to) {
        unhealed.add(add(kind, UNTIL_HEALED, delay, List.of(from, to)));
    }

    void disturbIncoming(String server, Kind kind, int milliseconds, int delay) {
        for (String from : others(List.of(server))) {
            unhealed.add(add(kind, milliseconds, delay, List.of(from, server)));
        }
    }

    void disturbOutgoing(String server, Kind kind, int milliseconds, int delay) {
        for (String to : others(List.of(server))) {
            unhealed.add(add(kind, milliseconds, delay, List.of(server, to)));
        }
    }

    /// Delays or duplicates the messages to or from a server.
    void delayOrDuplicate(String server) {
        Kind kind = random.oneIn(3) ? Kind.LATE : Kind.TWICE;
        if (random.nextBoolean()) {
            disturbIncoming(server, kind, UNTIL_HEALED, random.logUniform(2, 1_000));
        } else {
            disturbOutgoing(server, kind, UNTIL_HEALED, random.logUniform(2, 1_000));
        }
    }

    /// Cuts off the next candidate as soon as it has requested votes, and delivers them much later.
    void delayVotes(List<String> among, int delay, int timeoutMillis) {
        int rounds = random.oneIn(4) ? 2 : 1; // some programs hold a pre-vote
        int voteRequests = rounds * (RaftRules.SERVERS - 1);
        whenCounterChanges(among, run.network()::messagesFrom, voteRequests, timeoutMillis, candidates -> {
            if (!candidates.isEmpty()) {
                isolateUntilVotesArrive(candidates.getFirst(), delay);
            }
        });
    }

    private void isolateUntilVotesArrive(String candidate, int delay) {
        disturbIncoming(candidate, Kind.LATE, VOTING_MILLIS, delay);
        int partitionMillis = delay + VOTE_REQUEST_MILLIS - 1;
        script.after(VOTE_REQUEST_MILLIS, () -> add(Kind.CUT, partitionMillis, 0, List.of(candidate)));
    }

    /// Waits for the first servers whose counter changes by at least `by`. Continues with none after a timeout.
    private void whenCounterChanges(
            List<String> servers,
            ToIntFunction<String> counter,
            int by,
            int timeoutMillis,
            Consumer<List<String>> then) {
        Map<String, Integer> before = servers.stream().collect(Collectors.toMap(it -> it, counter::applyAsInt));
        Predicate<String> changed = it -> Math.abs(counter.applyAsInt(it) - before.getOrDefault(it, 0)) >= by;
        script.when(
                () -> servers.stream().anyMatch(changed),
                timeoutMillis,
                () -> then.accept(servers.stream().filter(changed).toList()));
    }

    void crash(List<String> servers, int milliseconds) {
        int kept = random.oneIn(4) ? 1 + random.nextInt(2) : 0;
        int at = run.now() + 1;
        for (String server : servers) {
            Fault crash = Fault.crash(at, at + milliseconds, server);
            script.add(crash.with(Fault.AFTER_EVERYTHING, kept));
        }
    }

    /// Crashes the next server that writes to its disk, during the write or soon after.
    void crashWriter(List<String> among, int timeoutMillis) {
        whenWriting(among, timeoutMillis, this::crashSoon);
    }

    private void crashSoon(List<String> servers) {
        int waitMillis = random.logUniform(1, 60) - 1;
        script.after(waitMillis, () -> {
            int downtimeMillis = random.logUniform(5, 100);
            crash(servers, downtimeMillis);
        });
    }

    void whenWriting(List<String> among, int timeoutMillis, Consumer<List<String>> then) {
        whenCounterChanges(among, run::diskBytes, 1, timeoutMillis, then);
    }

    void kill(String server) {
        script.add(Fault.crash(run.now() + 1, Fault.FOREVER, server));
    }

    Fault add(Kind kind, int milliseconds, int amount, List<String> servers) {
        int at = run.now() + 1;
        var fault = new Fault(kind, at, at + milliseconds, servers, Math.min(amount, DELAY_MAX), 0);
        script.add(fault);
        return fault;
    }

    List<String> others(Collection<String> servers) {
        return run.servers().stream().filter(it -> !servers.contains(it)).toList();
    }
}
