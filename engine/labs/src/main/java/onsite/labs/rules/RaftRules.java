package onsite.labs.rules;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.LoggedEvent;
import onsite.labs.world.Measurement;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryScript;

/// The Raft lab: five servers elect a leader, and act as one key-value store.
record RaftRules(int stage) implements LabRules {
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
        var clients = new RaftRequestGenerator(stage, random);
        var requests = new ArrayList<ClientRequest>();
        int at = size % 4 == 0 ? RaftLivenessChecker.AFTER_THE_START : 250;
        for (int i = 0; i < size; i++) {
            at += RandomRequests.pause(random);
            requests.add(clients.any().request(at, 1 + random.nextInt(3), RandomRequests.anyServer(random, SERVERS)));
        }
        if (stage >= SNAPSHOTS && size % 4 == 0) {
            String server = RandomRequests.anyServer(random, SERVERS);
            for (int i = 0; i < 2; i++) {
                requests.add(clients.put(RaftRequestGenerator.KEY).request(at + 100, 1, server));
                at += 400;
                requests.add(RaftRequestGenerator.COMPACTION.request(at, 1, server));
            }
        }
        return new Story(SERVERS, RandomRequests.seed(random), requests, List.of(), clients.last());
    }

    @Override
    public Optional<Consumer<StoryScript>> director(Random random) {
        return random.nextInt(6) == 0
                ? Optional.empty()
                : Optional.of(script -> new RaftStoryGenerator(stage, random, script).begin());
    }

    @Override
    public Set<Fault.Kind> faults() {
        var kinds = EnumSet.of(Fault.Kind.PAUSE, Fault.Kind.SAME_LUCK);
        kinds.addAll(stage < RESTARTS ? RandomFaultInjector.NETWORK : RandomFaultInjector.NETWORK_AND_SERVERS);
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
    public int recoveryMillis() {
        return RaftLivenessChecker.LAG + 100;
    }

    @Override
    public boolean repeatsLast(SimulatedRun run) {
        return new RaftLivenessChecker(run).needsMoreTime();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        var logs = new RaftSafetyChecker(run);
        return logs.wrong()
                .or(() -> new RaftHistoryChecker(run).wrong())
                .or(logs::leftOnDisk)
                .or(() -> new RaftLivenessChecker(run).wrong());
    }

    @Override
    public List<Measurement> measurements() {
        var recovery = new Measurement("Time to replace a leader", "ms", silences(), RaftRules::replacement);
        var clients = new RaftRequestGenerator(stage, new Random(1));
        var requests = new ArrayList<ClientRequest>();
        for (int i = 0; i < 40; i++) {
            RaftRequestGenerator.RequestTemplate wish = i % 2 == 0 ? clients.write() : clients.read();
            requests.add(
                    wish.request(RaftLivenessChecker.AFTER_THE_START + 50 * i, 1 + i % 4, "n" + (1 + i % SERVERS)));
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
                : List.of(
                        recovery,
                        StandardMeasurements.messagesPerRequest(story),
                        StandardMeasurements.responseTime(story));
    }

    /// Returns a story that silences each server in turn, so the leader is hit at least once.
    private static Story silences() {
        var faults = new ArrayList<Fault>();
        int at = RaftLivenessChecker.AFTER_THE_START;
        for (String from : Story.names(SERVERS)) {
            for (String to : Story.names(SERVERS)) {
                if (!to.equals(from)) {
                    faults.add(Fault.of(Fault.Kind.LOST, at, at + SILENCE, 0, from, to));
                }
            }
            at += SILENCE;
        }
        return new Story(SERVERS, 1, List.of(RaftRequestGenerator.QUESTION.request(at, 1, "n1")), faults, List.of());
    }

    /// Returns the mean failover time, from the start of a leader's silence to the next leader.
    private static double replacement(SimulatedRun run) {
        List<LoggedEvent> leaders = RaftSafetyChecker.notes(run, RaftSafetyChecker.LEADS);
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
