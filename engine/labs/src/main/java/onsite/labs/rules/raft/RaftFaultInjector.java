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
    private static final int OPEN = 10_000;

    private static final int DELAY_MAX = 2_000;

    private final StoryRandom random;
    private final StoryScript script;
    private final SimulatedRun run;
    private final List<Fault> open = new ArrayList<>();

    RaftFaultInjector(StoryRandom random, StoryScript script) {
        this.random = random;
        this.script = script;
        this.run = script.run();
    }

    void heal() {
        open.forEach(script::end);
        open.clear();
    }

    /// Partitions these servers from the rest. A pair may also get duplicate messages, in case they count those as
    /// a majority.
    void cutOff(Collection<String> servers) {
        List<String> part = List.copyOf(new TreeSet<>(servers));
        open.add(add(Kind.CUT, OPEN, 0, part));
        if (part.size() == 2 && random.oneIn(5)) {
            link(Kind.TWICE, random.logUniform(1, 20), part.getFirst(), part.getLast());
            link(Kind.TWICE, random.logUniform(1, 20), part.getLast(), part.getFirst());
        }
    }

    /// Drops these servers' outgoing messages. Unlike a partition, this spares those in flight.
    void mute(List<String> servers) {
        servers.forEach(from -> others(servers).forEach(to -> link(Kind.LOST, 0, from, to)));
    }

    void link(Kind kind, int delay, String from, String to) {
        open.add(add(kind, OPEN, delay, List.of(from, to)));
    }

    void into(String server, Kind kind, int milliseconds, int delay) {
        others(List.of(server)).forEach(from -> open.add(add(kind, milliseconds, delay, List.of(from, server))));
    }

    void outOf(String server, Kind kind, int milliseconds, int delay) {
        others(List.of(server)).forEach(to -> open.add(add(kind, milliseconds, delay, List.of(server, to))));
    }

    /// Delays or duplicates the messages to or from a server.
    void delayOrDuplicate(String server) {
        Kind kind = random.oneIn(3) ? Kind.LATE : Kind.TWICE;
        if (random.nextBoolean()) {
            into(server, kind, OPEN, random.logUniform(2, 1_000));
        } else {
            outOf(server, kind, OPEN, random.logUniform(2, 1_000));
        }
    }

    /// Cuts off the next candidate as soon as it has requested votes, and delivers them much later.
    void delayVotes(List<String> among, int delay, int patience) {
        int rounds = random.oneIn(4) ? 2 : 1; // some programs ask before they run
        watch(
                among,
                run.network()::messagesFrom,
                rounds * (RaftRules.SERVERS - 1),
                patience,
                candidates -> candidates.stream().findFirst().ifPresent(candidate -> {
                    into(candidate, Kind.LATE, 40, delay);
                    script.after(5, () -> add(Kind.CUT, delay + 4, 0, List.of(candidate)));
                }));
    }

    /// Waits for the first servers whose counter changes by at least `by`. Continues with none after a timeout.
    private void watch(
            List<String> servers, ToIntFunction<String> number, int by, int patience, Consumer<List<String>> then) {
        Map<String, Integer> before = servers.stream().collect(Collectors.toMap(it -> it, number::applyAsInt));
        Predicate<String> changed = it -> Math.abs(number.applyAsInt(it) - before.getOrDefault(it, 0)) >= by;
        script.when(
                () -> servers.stream().anyMatch(changed),
                patience,
                () -> then.accept(servers.stream().filter(changed).toList()));
    }

    void crash(List<String> servers, int milliseconds) {
        int kept = random.oneIn(4) ? 1 + random.nextInt(2) : 0;
        int at = run.now() + 1;
        servers.forEach(it -> script.add(Fault.crash(at, at + milliseconds, it).with(Fault.AFTER_EVERYTHING, kept)));
    }

    /// Crashes the next server that writes to its disk, during the write or soon after.
    void crashWriter(List<String> among, int patience) {
        whenWriting(
                among,
                patience,
                writers -> script.after(random.logUniform(1, 60) - 1, () -> crash(writers, random.logUniform(5, 100))));
    }

    void whenWriting(List<String> among, int patience, Consumer<List<String>> then) {
        watch(among, run::diskBytes, 1, patience, then);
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
