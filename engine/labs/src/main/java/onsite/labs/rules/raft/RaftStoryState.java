package onsite.labs.rules.raft;

import java.util.ArrayList;
import java.util.List;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.LoggedEvent;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.StoryRandom;
import onsite.labs.world.StoryScript;

/// The state of a scripted Raft story: the leader, former leaders, and partitioned servers. It follows the servers' log
/// events instead of the clock, so a story works with any timeouts.
final class RaftStoryState {
    static final int ELECTION_MAX = 3_000;

    final StoryRandom random;
    final StoryScript script;
    final SimulatedRun run;
    final RaftFaultInjector injector;
    final RaftRequestGenerator clients;
    final List<String> fallen = new ArrayList<>();

    /// The servers that can't take part in the next election.
    List<String> out = List.of();

    String leader = "n1";

    private int notesSeen;

    /// The estimated election timeout, in milliseconds.
    private int timeout = 150;

    RaftStoryState(int stage, StoryRandom random, StoryScript script) {
        this.random = random;
        this.script = script;
        this.run = script.run();
        this.injector = new RaftFaultInjector(random, script);
        this.clients = new RaftRequestGenerator(stage, random);
    }

    /// Estimates the election timeout from the time of the first message.
    void learnTimeout() {
        script.when(() -> run.network().messages() > 0, ELECTION_MAX, () -> timeout = Math.max(timeout, run.now()));
    }

    /// Waits for a new leader, and continues with the old one if none is elected.
    void elect(Runnable then) {
        int since = run.now();
        script.when(() -> hasNewLeader() || (!fallen.isEmpty() && run.now() > since + 5 * timeout), ELECTION_MAX, then);
    }

    boolean hasNewLeader() {
        boolean found = false;
        for (; notesSeen < run.notes().size(); notesSeen++) {
            LoggedEvent note = run.notes().get(notesSeen);
            if (note.event().equals(RaftSafetyChecker.LEADS) && !out.contains(note.server())) {
                leader = note.server();
                found = true;
            }
        }
        return found;
    }

    /// Waits for the next log event, such as a server applying its first entry.
    void whenLogged(Runnable then) {
        int notes = run.notes().size();
        script.when(() -> run.notes().size() > notes, 150, then);
    }

    void whenEnded(ClientRequest request, int limit, Runnable then) {
        script.when(() -> script.hasEnded(request), limit, then);
    }

    /// Heals the network, then partitions these servers from the rest.
    void cutOff(List<String> servers) {
        injector.heal();
        out = List.copyOf(servers);
        if (!out.isEmpty()) {
            injector.cutOff(out);
        }
    }

    /// Only the leader and its partner get the next entries.
    void share(String partner, int writes, Runnable then) {
        cutOff(List.of(leader, partner));
        write(writes);
        script.after(50 + 10 * writes + random.nextInt(40), then);
    }

    void write(int times) {
        for (int i = 0; i < times; i++) {
            ask(leader, clients.write());
        }
    }

    ClientRequest ask(String server, RaftRequestGenerator.RequestTemplate wish) {
        return script.ask(server, wish.method(), wish.arguments());
    }

    /// Returns a random multiple of the election timeout, in milliseconds.
    int timeouts(double min, double max) {
        return (int) (timeout * (min + (max - min) * random.nextDouble()));
    }

    /// Picks one of these servers, or any server if the list is empty.
    String anyOf(List<String> servers) {
        return servers.isEmpty() ? anyOf(run.servers()) : random.pick(servers);
    }

    String anyBut(String... servers) {
        return anyOf(injector.others(List.of(servers)));
    }
}
