package onsite.labs.rules;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import onsite.labs.world.Chaos;
import onsite.labs.world.Fault;
import onsite.labs.world.Measurement;
import onsite.labs.world.Mistake;
import onsite.labs.world.Note;
import onsite.labs.world.Request;
import onsite.labs.world.Rules;
import onsite.labs.world.Run;
import onsite.labs.world.Script;
import onsite.labs.world.Story;

/// The Raft lab: five servers elect a leader, and act as one key-value store.
record RaftRules(int stage) implements Rules {
    static final int SERVERS = 5;
    static final int MAJORITY = 3;

    /// The stage at which each feature is introduced.
    static final int STORE = 2;

    static final int RESTARTS = 3;
    static final int APPENDS = 4;
    static final int SNAPSHOTS = 5;

    /// Milliseconds for which a server's messages are dropped, to measure leader failover.
    private static final int SILENCE = 2_000;

    /// In every fourth story, requests begin at the time by which a fault-free cluster must be stable.
    @Override
    public Story story(Random random, int size) {
        var clients = new RaftClients(stage, random);
        var requests = new ArrayList<Request>();
        int at = size % 4 == 0 ? RaftSettling.AFTER_THE_START : 250;
        for (int i = 0; i < size; i++) {
            at += Requests.pause(random);
            requests.add(clients.any().request(at, 1 + random.nextInt(3), Requests.anyServer(random, SERVERS)));
        }
        if (stage >= SNAPSHOTS && size % 4 == 0) {
            String server = Requests.anyServer(random, SERVERS);
            for (int i = 0; i < 2; i++) {
                requests.add(clients.put(RaftClients.KEY).request(at + 100, 1, server));
                at += 400;
                requests.add(RaftClients.COMPACTION.request(at, 1, server));
            }
        }
        return new Story(SERVERS, Requests.seed(random), requests, List.of(), clients.last());
    }

    @Override
    public Optional<Consumer<Script>> director(Random random) {
        return random.nextInt(6) == 0
                ? Optional.empty()
                : Optional.of(script -> new RaftDirector(stage, random, script).begin());
    }

    @Override
    public Set<Fault.Kind> faults() {
        var kinds = EnumSet.of(Fault.Kind.PAUSE, Fault.Kind.SAME_LUCK);
        kinds.addAll(stage < RESTARTS ? Chaos.NETWORK : Chaos.NETWORK_AND_SERVERS);
        return kinds;
    }

    @Override
    public boolean isFair(Story story) {
        List<Fault> crashes = story.faults().stream()
                .filter(it -> it.kind() == Fault.Kind.CRASH)
                .toList();
        long deaths = crashes.stream().filter(it -> it.until() == Fault.FOREVER).count();
        return deaths <= SERVERS - MAJORITY && (stage >= RESTARTS || deaths == crashes.size());
    }

    @Override
    public int stories() {
        return 500;
    }

    /// A little longer than followers may take to apply what the last requests added.
    @Override
    public int recovery() {
        return RaftSettling.LAG + 100;
    }

    @Override
    public boolean repeatsLast(Run run) {
        return new RaftSettling(run).needsMoreTime();
    }

    @Override
    public Optional<Mistake> wrong(Run run) {
        var logs = new RaftLogs(run);
        return logs.wrong()
                .or(() -> new RaftHistory(run).wrong())
                .or(logs::leftOnDisk)
                .or(() -> new RaftSettling(run).wrong());
    }

    @Override
    public List<Measurement> measurements() {
        var recovery = new Measurement("Time to replace a leader", "ms", silences(), RaftRules::replacement);
        var clients = new RaftClients(stage, new Random(1));
        var requests = new ArrayList<Request>();
        for (int i = 0; i < 40; i++) {
            RaftClients.Wish wish = i % 2 == 0 ? clients.write() : clients.read();
            requests.add(wish.request(RaftSettling.AFTER_THE_START + 50 * i, 1 + i % 4, "n" + (1 + i % SERVERS)));
        }
        var story = new Story(SERVERS, 1, requests, List.of(), clients.last());
        return stage < STORE
                ? List.of(
                        recovery,
                        new Measurement(
                                "Messages per second",
                                "",
                                story,
                                run -> 1_000.0 * run.network().messages() / run.now()))
                : List.of(recovery, Measurements.messagesPerRequest(story), Measurements.responseTime(story));
    }

    /// Returns a story that silences each server in turn, so the leader is hit at least once.
    private static Story silences() {
        var faults = new ArrayList<Fault>();
        int at = RaftSettling.AFTER_THE_START;
        for (String from : Story.names(SERVERS)) {
            for (String to : Story.names(SERVERS)) {
                if (!to.equals(from)) {
                    faults.add(Fault.of(Fault.Kind.LOST, at, at + SILENCE, 0, from, to));
                }
            }
            at += SILENCE;
        }
        return new Story(SERVERS, 1, List.of(RaftClients.QUESTION.request(at, 1, "n1")), faults, List.of());
    }

    /// Returns the mean failover time, from the start of a leader's silence to the next leader.
    private static double replacement(Run run) {
        List<Note> leaders = RaftLogs.notes(run, RaftLogs.LEADS);
        var times = new ArrayList<Integer>();
        for (int i = 1; i < leaders.size(); i++) {
            String old = leaders.get(i - 1).server();
            int elected = leaders.get(i).at();
            run.faults().stream()
                    .filter(it -> it.server().equals(old) && it.lasts(elected))
                    .findFirst()
                    .ifPresent(silence -> times.add(elected - silence.at()));
        }
        return times.stream().mapToInt(it -> it).average().orElse(SILENCE);
    }
}
