package onsite.labs.rules.raft;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.LoggedEvent;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.Probe.FileSwap.Moment;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import onsite.labs.world.StoryScript;

/// The Raft lab: five servers elect a leader, and act as one key-value store.
public record RaftRules(int stage) implements LabRules {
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
    public Story story(StoryRandom random, int size) {
        var clients = new RaftRequestGenerator(stage, random);
        var story = new WorkloadAndFaultBuilder();
        int at = size % 4 == 0 ? RaftLivenessChecker.AFTER_THE_START : 250;
        for (int i = 0; i < size; i++) {
            at += random.pause();
            story.add(clients.any().request(at, 1 + random.nextInt(3), random.server(SERVERS)));
        }
        if (stage >= SNAPSHOTS && size % 4 == 0) {
            String server = random.server(SERVERS);
            for (int i = 0; i < 2; i++) {
                story.add(clients.put(RaftRequestGenerator.KEY).request(at + 100, 1, server));
                at += 400;
                story.add(RaftRequestGenerator.COMPACTION.request(at, 1, server));
            }
        }
        return story.build(SERVERS, random.storySeed(), clients.last());
    }

    @Override
    public Optional<Consumer<StoryScript>> director(StoryRandom random) {
        return random.oneIn(6)
                ? Optional.empty()
                : Optional.of(script -> new RaftStoryGenerator(stage, random, script).begin());
    }

    /// A copy of a put would be another put, which no two indexes may have.
    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return switch (first.method()) {
            case RaftRequestGenerator.PUT -> List.of(first.calling(RaftRequestGenerator.GET, first.argument(0)));
            case RaftRequestGenerator.APPEND, RaftRequestGenerator.COMPACT -> List.of(first);
            default -> List.of();
        };
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return RaftBurstGenerator.insert(stage, story, at, count, random);
    }

    /// A copy of an append comes after that many milliseconds, and after another user's append.
    @Override
    public List<Probe> beyond(int limit) {
        if (stage < APPENDS || limit < SILENCE || limit > 2 * Fault.VERY_LONG_MILLIS) {
            return List.of();
        }
        int start = RaftLivenessChecker.AFTER_THE_START;
        var first = ClientRequest.of(start, 1, "n1", RaftRequestGenerator.APPEND, "y", "A", "ann", 1);
        ClientRequest copy = first.at(2 * start + limit + limit / 8);
        return List.of(Probe.of(
                new Story(SERVERS, 1, List.of(first, copy.with("y", "B", "ben", 1), copy), List.of(), List.of())));
    }

    /// A server crashes while it compacts, or is down while the others do. Later, it compacts again, with or without
    /// a newer entry. Two servers take turns, so that one is a follower.
    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        var probes = new ArrayList<Probe>();
        int at = 2 * RaftLivenessChecker.AFTER_THE_START;
        for (String server : stage < SNAPSHOTS ? List.<String>of() : List.of("n1", "n2")) {
            for (Moment moment : List.of(Moment.BEFORE_RENAMING, Moment.AFTER_RENAMING)) {
                var swap = new Probe.FileSwap(at, 0, 1, moment);
                probes.add(Probe.of(compactions(at, List.of(server), server, true), swap));
                probes.add(Probe.of(compactions(at, List.of(server), server, false), swap));
            }
            Story story = compactions(at, Story.names(SERVERS), server, false);
            probes.add(Probe.of(story.with(story.requests(), List.of(Fault.crash(at - 1_800, at + 600, server)))));
        }
        return probes;
    }

    /// Returns a story with two puts, compactions on the `first` servers, and much later one on the `second`.
    private Story compactions(int at, List<String> first, String second, boolean putsBetween) {
        var clients = new RaftRequestGenerator(stage, new StoryRandom(1));
        var story = new WorkloadAndFaultBuilder();
        for (int put : putsBetween ? List.of(at - 2_000, at - 700, at + 3_000) : List.of(at - 2_000, at - 700)) {
            story.add(clients.put(RaftRequestGenerator.KEY).request(put, 1, "n3"));
        }
        first.forEach(it -> story.request(at, it, RaftRequestGenerator.COMPACT));
        story.request(at + 4_000, second, RaftRequestGenerator.COMPACT);
        story.sortRequests();
        return story.build(SERVERS, 1, clients.last());
    }

    @Override
    public LabSettings settings() {
        var faults = EnumSet.of(Fault.Kind.PAUSE, Fault.Kind.SAME_LUCK);
        faults.addAll(stage < RESTARTS ? Fault.NETWORK : Fault.NETWORK_AND_SERVERS);
        return LabSettings.of(500, faults)
                .recoveryMillis(RaftLivenessChecker.LAG + 100) // followers apply what the last requests added
                .clientsTryOthers()
                .maySpreadRequests()
                .build();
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
        var clients = new RaftRequestGenerator(stage, new StoryRandom(1));
        var load = new WorkloadAndFaultBuilder();
        for (int i = 0; i < 40; i++) {
            RaftRequestGenerator.RequestTemplate wish = i % 2 == 0 ? clients.write() : clients.read();
            load.add(wish.request(RaftLivenessChecker.AFTER_THE_START + 50 * i, 1 + i % 4, "n" + (1 + i % SERVERS)));
        }
        Story story = load.build(SERVERS, 1, clients.last());
        var traffic = new Measurement(
                "Messages per second", "", story, run -> 1_000.0 * run.network().messages() / run.now());
        return stage < STORE
                ? List.of(recovery, traffic)
                : List.of(recovery, Measurement.messagesPerRequest(story), Measurement.responseTime(story));
    }

    /// Returns a story that silences each server in turn, so the leader is hit at least once.
    private static Story silences() {
        var load = new WorkloadAndFaultBuilder();
        int at = RaftLivenessChecker.AFTER_THE_START;
        for (String from : Story.names(SERVERS)) {
            for (String to : Story.names(SERVERS)) {
                if (!to.equals(from)) {
                    load.lose(at, at + SILENCE, from, to);
                }
            }
            at += SILENCE;
        }
        load.add(RaftRequestGenerator.QUESTION.request(at, 1, "n1"));
        return load.build(SERVERS);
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
