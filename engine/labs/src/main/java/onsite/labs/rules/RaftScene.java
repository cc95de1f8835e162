package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import onsite.labs.world.Note;
import onsite.labs.world.Request;
import onsite.labs.world.Run;
import onsite.labs.world.Script;

/// Where a directed Raft story stands: who leads, who has led, and who is out. It follows what the
/// servers log instead of the clock, so a story fits any timeouts.
final class RaftScene {
    static final int ELECTION_MAX = 3_000;

    final Script script;
    final Run run;
    final RaftTrouble trouble;
    final RaftClients clients;
    final List<String> fallen = new ArrayList<>();

    /// Those that can't take part in the next election.
    List<String> out = List.of();

    String leader = "n1";

    private final Random random;
    private int notesSeen;

    /// About how many milliseconds the servers wait before an election.
    private int timeout = 150;

    RaftScene(int stage, Random random, Script script) {
        this.random = random;
        this.script = script;
        this.run = script.run();
        this.trouble = new RaftTrouble(random, script);
        this.clients = new RaftClients(stage, random);
    }

    /// The first message tells how long servers wait.
    void learnTimeout() {
        script.when(() -> run.network().messages() > 0, ELECTION_MAX, () -> timeout = Math.max(timeout, run.now()));
    }

    /// Goes on with the old leader if no new one comes.
    void elect(Runnable then) {
        int since = run.now();
        script.when(() -> hasNewLeader() || (!fallen.isEmpty() && run.now() > since + 5 * timeout), ELECTION_MAX, then);
    }

    boolean hasNewLeader() {
        boolean found = false;
        for (; notesSeen < run.notes().size(); notesSeen++) {
            Note note = run.notes().get(notesSeen);
            if (note.event().equals(RaftLogs.LEADS) && !out.contains(note.server())) {
                leader = note.server();
                found = true;
            }
        }
        return found;
    }

    /// Such as that a server applies its first entry.
    void whenLogged(Runnable then) {
        int notes = run.notes().size();
        script.when(() -> run.notes().size() > notes, 150, then);
    }

    void whenEnded(Request request, int limit, Runnable then) {
        script.when(() -> script.hasEnded(request), limit, then);
    }

    /// Everything else works again.
    void cutOff(List<String> servers) {
        trouble.heal();
        out = List.copyOf(servers);
        if (!out.isEmpty()) {
            trouble.cutOff(out);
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

    Request ask(String server, RaftClients.Wish wish) {
        return script.ask(server, wish.method(), wish.arguments());
    }

    /// In milliseconds.
    int timeouts(double min, double max) {
        return (int) (timeout * (min + (max - min) * random.nextDouble()));
    }

    /// Any server if there's none to choose from.
    String anyOf(List<String> servers) {
        return servers.isEmpty() ? anyOf(run.servers()) : servers.get(random.nextInt(servers.size()));
    }

    String anyBut(String... servers) {
        return anyOf(trouble.others(List.of(servers)));
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }
}
